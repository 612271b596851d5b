package turtlelab.classroom.lesson.run;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.lesson.format.LessonCommands;

/**
 * The state of the current lesson after one check of its lab.
 *
 * @param isRecorded whether this step is read-only, because this machine lacks its etcd or its needs
 * @param result what a challenge has shown: a violation, or where the rule stopped the moves
 */
public record CheckedStep(
        Lesson lesson,
        LessonProgress progress,
        LessonPlaceholders placeholders,
        boolean isRecorded,
        StepVerdict verdict,
        Optional<String> result) {

    public LessonStep step() {
        return lesson.step(progress.step());
    }

    /** The sentences of the step's unmet conditions. */
    public List<String> unmet() {
        return verdict.unmet();
    }

    /** Whether nothing can be done before a retry. */
    public boolean isLabMissing() {
        return verdict.outcome() == StepVerdict.Outcome.NO_LAB;
    }

    /** The text of this step. */
    public String text() {
        return placeholders.expand(isRecorded ? step().recorded().orElse(step().text()) : step().text());
    }

    /** The commands in the text and the revealed hints that a lesson may run, as they appear there. */
    public List<String> commands() {
        return runnable().map(placeholders::expand).toList();
    }

    /** The command of this number, from 1. */
    LessonLine command(int number) {
        return LessonCommands.ofText(runnable().toList().get(number - 1)).orElseThrow();
    }

    private Stream<String> runnable() {
        if (isRecorded) {
            return Stream.empty();
        }
        var revealed = step().hints().stream().limit(progress.here().hints());
        return Stream.concat(Stream.of(step().text()), revealed)
                .flatMap(it -> LessonMarkdown.commands(it).stream())
                .filter(it -> LessonCommands.ofText(it).isPresent());
    }

    /** The step's graded question. */
    public Optional<LessonStep.LiveQuestion> question() {
        if (isRecorded) {
            return Optional.empty();
        }
        return step().question()
                .map(it -> new LessonStep.LiveQuestion(
                        placeholders.expand(it.ask()),
                        it.choices().stream().map(placeholders::expand).toList()));
    }

    /** Whether the participant did something that only an undo or a retry takes back. */
    public boolean isDeadEnd() {
        return verdict.outcome() == StepVerdict.Outcome.DEAD_END;
    }

    /** The hints that were asked for. */
    public List<String> hints() {
        return step().hints().stream()
                .limit(progress.here().hints())
                .map(placeholders::expand)
                .toList();
    }

    /** Its question; the right answer is in it only once the step is met. */
    public Optional<LabEvent.Prediction> prediction() {
        return step().predict()
                .map(it -> new LabEvent.Prediction(
                        placeholders.expand(it.ask()),
                        it.answers(),
                        Optional.of(progress.here().chosen()).filter(n -> n > 0),
                        progress.met() ? Optional.of(it.right()) : Optional.empty(),
                        progress.met() ? Optional.of(placeholders.expand(it.because())) : Optional.empty()));
    }

    public CheckedStep with(LessonProgress other) {
        return new CheckedStep(lesson, other, placeholders, isRecorded, verdict, result);
    }
}
