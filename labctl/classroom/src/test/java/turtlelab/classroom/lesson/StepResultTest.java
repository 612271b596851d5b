package turtlelab.classroom.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.StepResult.Grade;

class StepResultTest {
    private static StepResult result(int step, boolean done, int prediction, int hints) {
        return new StepResult("locks", step, done, prediction, Grade.NONE, hints, false);
    }

    private static List<StepResult> merge(StepResult... results) {
        return StepResult.merge(List.of(), List.of(results), 2);
    }

    @Test
    void aSecondAttemptErasesNothing() {
        var first = result(1, true, 2, 3).answered(false).solvedByLabctl();

        assertThat(merge(first, result(1, false, 1, 0).answered(true))).containsExactly(first);
    }

    @Test
    void aPredictionCanBeChangedUntilTheStepIsDone() {
        assertThat(merge(result(1, false, 1, 0), result(1, false, 2, 1), result(1, true, 0, 1)))
                .containsExactly(result(1, true, 2, 1));
    }

    @Test
    void theStepsThatChangedLastAreKept() {
        assertThat(merge(result(1, false, 0, 0), result(2, true, 0, 0), result(1, true, 0, 0), result(3, false, 0, 0)))
                .containsExactly(result(1, true, 0, 0), result(3, false, 0, 0));
    }
}
