package turtlelab.labctl.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.Lesson;

class ProofTest {
    private final Lesson lesson = Library.built().find("locks").orElseThrow().read();
    private final List<String> verbs = new ArrayList<>();

    /**
 * Verifies a lesson whose checks exit with these codes, in order.
 */
    private Optional<String> flaw(Integer... checks) {
        var codes = new ArrayDeque<>(List.of(checks));
        Function<List<String>, Workbench.Ran> labctl =
                words -> {
                    verbs.add(words.get(1));
                    return new Workbench.Ran(words.contains("check") ? codes.remove() : 0, "{}");
                };
        return new Proof(labctl, _ -> {}, _ -> {}).flaw(lesson, List.of("locks"));
    }

    @Test
    void eachStepIsRedThenGreenAndTheFirstRedAgainAfterAReset() {
        assertThat(flaw(7, 0, 7, 0, 7, 0, 7)).isEmpty();
        assertThat(verbs)
                .startsWith("start", "check", "solve", "check", "next")
                .endsWith("reset", "check");
    }

    @Test
    void aStepThatIsGreenByItselfIsFound() {
        assertThat(flaw(7, 0, 0)).contains("step 'asleep' is green before anything was done");
    }

    @Test
    void aSolutionThatSolvesNothingIsFound() {
        assertThat(flaw(7, 7).orElseThrow()).startsWith("'take' is red after its solution");
    }

    @Test
    void aResetThatLeavesTheStepGreenIsFound() {
        assertThat(flaw(7, 0, 7, 0, 7, 0, 0).orElseThrow()).startsWith("after a reset");
    }
}
