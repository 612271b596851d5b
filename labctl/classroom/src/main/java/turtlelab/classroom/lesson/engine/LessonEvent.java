package turtlelab.classroom.lesson.engine;

import java.util.OptionalInt;
import turtlelab.classroom.lesson.LessonProgress;

/** Something that a participant has asked for, or that has happened in the lab. Times are wall-clock milliseconds. */
public sealed interface LessonEvent {
    /** The participant begins the lesson at this step. */
    record Started(int step, long now) implements LessonEvent {}

    /** The participant begins this step again, and keeps the counts of attempts and hints. */
    record Retried(int step, long now) implements LessonEvent {}

    /** The participant goes on to the next step, which must exist. */
    record Advanced() implements LessonEvent {}

    /**
     * The participant takes moves back.
     *
     * @param from the number of the first move to take back; empty for the last command or click
     */
    record Undone(OptionalInt from, long now) implements LessonEvent {}

    /** An event that changes only the progress, and so has no effects. */
    sealed interface ProgressEvent extends LessonEvent {}

    /** The step's lab is ready, so that observations count from now on. */
    record StepPrepared(long now) implements ProgressEvent {}

    /** All conditions of the step hold. */
    record StepMet(long now) implements ProgressEvent {}

    /** The step is left for the next one. It counts as skipped unless it was met. */
    record StepLeft() implements ProgressEvent {}

    /** An undo passes on to the next step. That is no skip, although the answer to a question is not repeated. */
    record StepPassed() implements ProgressEvent {}

    /** A new lab takes over the counts of the attempt that it replaces. */
    record CountsRestored(LessonProgress earlier) implements ProgressEvent {}

    /** The participant has asked for a check, whose result is printed. */
    record CheckRequested() implements ProgressEvent {}

    /** The step's result was printed without a check, so that {@code lesson next} need not print it. */
    record ResultShown() implements ProgressEvent {}

    record HintRequested() implements ProgressEvent {}

    /** The participant expects the answer of this number, from 1. */
    record Predicted(int answer) implements ProgressEvent {}
}
