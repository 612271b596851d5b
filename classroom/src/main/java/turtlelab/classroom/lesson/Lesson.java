package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.Learned;

/**
 * One lesson, as its folder tells it.
 *
 * @param name that of its folder, without the number
 * @param after the lesson that it builds on
 * @param learned words that commands print, by the names under which texts and checks use them
 */
public record Lesson(
        String name,
        String title,
        String goal,
        int minutes,
        Optional<String> after,
        Start start,
        Map<String, Learned> learned,
        List<Step> steps,
        String why) {

    /** The step of this number, from 1. */
    public Step step(int number) {
        return steps.get(number - 1);
    }

    /** The lab in which this step is played: its own, or the latest one before it. */
    public Start startOf(int number) {
        return steps.subList(0, number).reversed().stream()
                .flatMap(step -> step.start().stream())
                .findFirst()
                .orElse(start);
    }

    /** All that its steps check or wait for. */
    public Stream<Clauses> clauses() {
        return steps.stream().flatMap(Step::clauses);
    }

    /** Whether one of its solutions has this verb of labctl. */
    public boolean uses(String verb) {
        return steps.stream()
                .flatMap(step -> step.solve().stream())
                .anyMatch(line -> line instanceof Line.Run run && run.verb().equals(verb));
    }
}
