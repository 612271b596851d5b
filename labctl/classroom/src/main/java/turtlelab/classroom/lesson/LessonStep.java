package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.Clauses;
import turtlelab.classroom.lesson.check.StepCondition;

/**
 * One task of a lesson.
 *
 * @param recorded the text shown instead if this machine lacks the etcd or the needs of the step
 * @param start a new lab for this and the following steps
 * @param before lines run when the step begins
 * @param variants lines by their role; only the solution is never empty
 * @param repeatsMoves whether it begins with the moves of the challenge before it, with all rules
 */
public record LessonStep(
        String name,
        String text,
        Optional<String> recorded,
        Set<LessonRequirement> needs,
        Optional<LessonSetup> start,
        List<LessonLine> before,
        Optional<Question> predict,
        Optional<LiveQuestion> question,
        List<StepCondition> check,
        List<String> hints,
        Map<Variant, List<LessonLine>> variants,
        boolean repeatsMoves) {
    /** A way through a step. */
    public enum Variant {
        SOLVE("solve"),
        /** A second valid solution. */
        ALTERNATIVE("alternative"),
        /** A plausible attempt that must not pass. */
        WRONG("wrong"),
        /** Reverts the wrong attempt. */
        UNDO("undo"),
        /** An attempt that misses one part of the goal. The step begins again after it, so it needs no undo. */
        NEAR_MISS("near-miss");

        private final String spelling;

        Variant(String spelling) {
            this.spelling = spelling;
        }

        public boolean solves() {
            return this == SOLVE || this == ALTERNATIVE;
        }

        @Override
        public String toString() {
            return spelling;
        }
    }

    /**
     * A graded question about the live cluster.
     *
     * @param choices empty for a free answer
     */
    public record LiveQuestion(String ask, List<String> choices) {}

    /**
     * A prediction asked before the action.
     *
     * @param right the number of the right answer, from 1
     */
    public record Question(String ask, List<String> answers, int right, String because) {}

    public List<LessonLine> lines(Variant variant) {
        return variants.getOrDefault(variant, List.of());
    }

    Stream<LessonLine> lines() {
        return Stream.concat(before.stream(), variants.values().stream().flatMap(List::stream));
    }

    /** All that it checks or waits for. */
    public Stream<Clauses> clauses() {
        var awaited = lines().flatMap(LessonLine::clauses);
        var checked = check.stream().flatMap(it -> Stream.concat(Stream.of(it.clauses()), it.unless().stream()));
        return Stream.concat(checked, awaited);
    }
}
