package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.CapturePattern;
import turtlelab.classroom.lesson.check.Clauses;

/**
 * A lesson, as loaded from its directory.
 *
 * @param name the directory name without the number
 * @param after the prerequisite lesson
 * @param captures values captured from command output, by placeholder name
 */
public record Lesson(
        String name,
        String title,
        String goal,
        int minutes,
        Optional<String> after,
        LessonSetup lessonSetup,
        Map<String, CapturePattern> captures,
        List<LessonStep> steps,
        String why) {

    /** The step of this number, from 1. */
    public LessonStep step(int number) {
        return steps.get(number - 1);
    }

    /** The lab setup for this step: its own, or the latest one before it. */
    public LessonSetup startOf(int number) {
        return steps.subList(0, number).reversed().stream()
                .flatMap(step -> step.start().stream())
                .findFirst()
                .orElse(lessonSetup);
    }

    /** All that its steps check or wait for. */
    public Stream<Clauses> clauses() {
        return steps.stream().flatMap(LessonStep::clauses);
    }

    /** Whether any of its solutions uses this labctl command. */
    public boolean uses(String command) {
        return steps.stream()
                .flatMap(step -> step.solve().stream())
                .anyMatch(
                        line ->
                                line instanceof LessonLine.Run run
                                        && run.command().equals(command));
    }
}
