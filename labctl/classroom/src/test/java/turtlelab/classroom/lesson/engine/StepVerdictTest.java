package turtlelab.classroom.lesson.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.lesson.engine.EngineFixtures.at;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.StepHistory;

class StepVerdictTest {
    /** Grades the first step after the lab has had these numbers of running nodes, of which turtle3 stops first. */
    private static StepVerdict grade(LessonState state, int... running) {
        var observations = IntStream.of(running)
                .mapToObj(it -> LessonObservation.of(0, labWith(it)))
                .toList();
        var history = new StepHistory(observations, new LessonPlaceholders(labWith(3), Map.of()));
        return StepVerdict.grade(state, history, state.step().check());
    }

    private static ObservedLab labWith(int running) {
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(it -> new ObservedLab.Node(
                        "turtle" + it,
                        "",
                        "",
                        it <= running ? ObservedLab.State.CURRENT : ObservedLab.State.STOPPED,
                        2))
                .toList();
        return new ObservedLab(nodes, "", List.of(), 1, List.of(), Map.of(), ObservedLab.NO_WRITE, Map.of());
    }

    @Test
    void aStepIsMetWhenAllItsConditionsHold() {
        assertThat(grade(at(1), 3, 2)).isEqualTo(StepVerdict.MET);
        assertThat(StepVerdict.MET.firstUnmet()).isEmpty();
    }

    @Test
    void anUnmetStepNamesAllThatIsMissing() {
        var verdict = grade(at(1), 3);

        assertThat(verdict.outcome()).isEqualTo(StepVerdict.Outcome.UNMET);
        assertThat(verdict.unmet()).hasSize(2);
        assertThat(verdict.firstUnmet()).startsWith("Kill one. Observed: ");
    }

    @Test
    void aDeadEndIsTheOnlyFeedbackAndOutlastsItsCause() {
        var verdict = grade(at(1), 3, 1, 3);

        assertThat(verdict.outcome()).isEqualTo(StepVerdict.Outcome.DEAD_END);
        assertThat(verdict.unmet())
                .singleElement()
                .asString()
                .startsWith("Too many.")
                .endsWith("begins it again.");
    }

    @Test
    void aDeadEndOffersToReturnToWhereTheSolutionWasLeft() {
        assertThat(grade(at(1, "kill turtle3", "kill turtle2", "ctl put a b"), 3, 1)
                        .firstUnmet())
                .contains("`labctl lesson undo --from 2` returns to before “kill turtle2”");
    }

    @Test
    void aDeadEndOnTheSolutionsRouteOffersOnlyTheLastMove() {
        assertThat(grade(at(1, "kill turtle3"), 3, 1).firstUnmet()).endsWith("takes back only your last move.");
    }
}
