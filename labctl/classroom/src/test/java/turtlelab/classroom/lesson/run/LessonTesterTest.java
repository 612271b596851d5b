package turtlelab.classroom.lesson.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.format.RawLesson;

class LessonTesterTest {
    private static final String RULES = """
            title: Locks
            goal: You can.
            minutes: 5
            steps:
              - { name: take, %1$s, undo: [labctl start], %2$s }
              - { name: asleep, %1$s }
              - { name: fence, %1$s }
            why: Because.
            """;
    private static final String STEP = "check: [{ now: { running: 0 }, else: Stop. }], solve: [labctl stop],"
            + " alternative: [labctl down], wrong: [labctl status]";

    private String moreOfFirstStep = "";
    private final List<String> verbs = new ArrayList<>();

    /** Verifies a lesson whose checks exit with these codes, in order. */
    private Optional<String> findDefect(Integer... checks) {
        var codes = new ArrayDeque<>(List.of(checks));
        Function<List<String>, ExerciseEnvironment.CommandResult> labctl = words -> {
            verbs.add(words.contains("solve") ? words.getLast().replace("--variant=", "") : words.get(1));
            return new ExerciseEnvironment.CommandResult(words.contains("check") ? codes.remove() : 0, "{}");
        };
        var files = Map.of(
                RawLesson.RULES,
                RULES.formatted(STEP, moreOfFirstStep),
                RawLesson.TEXT,
                "# take\nA\n# asleep\nB\n# fence\nC\n");
        var lesson = new RawLesson("locks", "locks", files).parse();
        return new LessonTester(labctl, _ -> {}, _ -> {}).findDefect(lesson, List.of("locks"));
    }

    @Test
    void eachStepIsPlayedWithAllThreeVariants() {
        assertThat(findDefect(7, 0, 7, 0, 7, 0, 7, 7, 7, 7, 0, 7, 7, 0, 7, 7, 0))
                .isEmpty();
        assertThat(verbs)
                .startsWith("start", "check", "solve", "check", "next")
                .containsSubsequence("reset", "wrong", "undo", "alternative")
                .endsWith("wrong", "check", "alternative", "check");
    }

    @Test
    void anAcceptedWrongAttemptIsFound() {
        assertThat(findDefect(7, 0, 7, 0, 7, 0, 7, 7, 0)).contains("'take' accepts its wrong attempt");
    }

    @Test
    void aRejectedAlternativeIsFound() {
        assertThat(findDefect(7, 0, 7, 0, 7, 0, 7, 7, 7, 7, 7).orElseThrow())
                .startsWith("'take' is red after its alternative");
    }

    @Test
    void aStepThatIsGreenByItselfIsFound() {
        assertThat(findDefect(7, 0, 0)).contains("step 'asleep' is green before anything was done");
    }

    @Test
    void aSolutionThatSolvesNothingIsFound() {
        assertThat(findDefect(7, 7).orElseThrow()).startsWith("'take' is red after its solution");
    }

    @Test
    void aResetThatLeavesTheStepGreenIsFound() {
        assertThat(findDefect(7, 0, 7, 0, 7, 0, 0).orElseThrow()).startsWith("after a reset");
    }

    @Test
    void anAcceptedNearMissIsFound() {
        moreOfFirstStep = "near-miss: [labctl stop turtle1]";

        assertThat(findDefect(7, 0)).contains("'take' accepts its near miss");
    }

    @Test
    void theStepBeginsAgainAfterItsNearMiss() {
        moreOfFirstStep = "near-miss: [labctl stop turtle1]";

        assertThat(findDefect(7, 7, 7, 7)).isPresent();
        assertThat(verbs).containsSubsequence("near-miss", "check", "retry", "check", "solve");
    }
}
