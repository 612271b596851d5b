package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.StepCondition;

/**
 * One task of a lesson.
 *
 * @param recorded the text shown instead if the step needs etcd and none is installed
 * @param start a new lab for this and the following steps
 */
public record LessonStep(
        String name,
        String text,
        Optional<String> recorded,
        Optional<LessonSetup> start,
        Optional<Question> predict,
        List<StepCondition> check,
        List<String> hints,
        List<LessonLine> solve) {

    /**
     * A prediction asked before the action.
     *
     * @param right the number of the right answer, from 1
     */
    public record Question(String ask, List<String> answers, int right, String because) {}

    /** All that it checks or waits for. */
    public Stream<Clauses> clauses() {
        var awaited =
                solve.stream()
                        .flatMap(
                                it ->
                                        it instanceof LessonLine.Until(var c)
                                                ? Stream.of(c)
                                                : Stream.of());
        return Stream.concat(check.stream().map(StepCondition::clauses), awaited);
    }
}
