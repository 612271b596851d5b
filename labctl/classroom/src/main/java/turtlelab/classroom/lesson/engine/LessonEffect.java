package turtlelab.classroom.lesson.engine;

import java.util.Map;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.slowmotion.Move;
import turtlelab.classroom.slowmotion.NodeSummary;

/** Work that the {@link LessonEngine} asks its caller to carry out. Each refers to the step that is current by then. */
public sealed interface LessonEffect {
    /** Stores the lesson's files with this progress, and deletes the observations of any earlier attempt. */
    record StoreLesson(LessonProgress progress) implements LessonEffect {}

    /** Applies an event to the stored progress. */
    record UpdateProgress(LessonEvent.ProgressEvent event) implements LessonEffect {}

    /** Makes a participant's move again, and logs it as theirs. */
    record RepeatMove(Move move) implements LessonEffect {}

    /** Fails unless these nodes have the roles and logs that they had in the earlier run. */
    record RequireNodes(Map<String, NodeSummary> expected) implements LessonEffect {}

    /** The effects that need no values. */
    enum Action implements LessonEffect {
        /** Resets or deletes the existing lab. */
        REMOVE_LAB,
        /** Deletes what the view has recorded of the earlier attempt. */
        DELETE_RECORDING,
        CREATE_LAB,
        /** Runs the lines that begin the step, and takes its first observation. */
        PREPARE_STEP,
        /** Observes the lab, and marks the step as met if it is. */
        CHECK_STEP,
        /** Runs the step's solution, and fails unless that meets the step. */
        SOLVE_STEP,
        /** Reads the moves of a challenge with its final state, before its lab is removed. */
        SAVE_CHALLENGE,
        /** Makes the saved moves on the new lab, which has all rules, and stores where they are stopped. */
        REPEAT_CHALLENGE
    }
}
