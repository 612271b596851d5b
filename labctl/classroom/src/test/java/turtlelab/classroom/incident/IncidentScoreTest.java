package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncidentScoreTest {
    private static final IncidentAttempt ATTEMPT = IncidentFixtures.ATTEMPT;
    private static final AttemptRecord CLEAN = IncidentFixtures.repaired(ATTEMPT, List.of(), List.of());

    private static int points(IncidentAttempt attempt, List<Outage> outages, List<IncidentStep> steps) {
        return IncidentScore.of(IncidentFixtures.repaired(attempt, outages, steps))
                .points();
    }

    private static List<IncidentStep> steps(int count, String line) {
        return IntStream.range(0, count)
                .mapToObj(it -> IncidentFixtures.step(it, line))
                .toList();
    }

    @Test
    void onlySecondsWithoutServiceAfterParCost() {
        assertThat(points(ATTEMPT, List.of(new Outage(0, 240_000)), List.of())).isEqualTo(100);
        assertThat(points(ATTEMPT, List.of(new Outage(0, 274_000)), List.of())).isEqualTo(94);
    }

    @Test
    void eachStepAboveParCostsTwoAndLookingNothing() {
        assertThat(points(ATTEMPT, List.of(), steps(5, "restart"))).isEqualTo(100);
        assertThat(points(ATTEMPT, List.of(), steps(8, "restart"))).isEqualTo(94);
        assertThat(points(ATTEMPT, List.of(), steps(50, "status"))).isEqualTo(100);
    }

    @Test
    void forceCostsTen() {
        assertThat(points(ATTEMPT, List.of(), steps(1, "fault add kill all --force")))
                .isEqualTo(90);
    }

    @Test
    void aHintCostsFiveUntilNoneIsLeft() {
        assertThat(points(ATTEMPT.hinted(0), List.of(), List.of())).isEqualTo(95);
        var greedy = ATTEMPT.hinted(0).hinted(0).hinted(0).hinted(0);
        assertThat(points(greedy, List.of(), List.of())).isEqualTo(85);
    }

    @Test
    void aLossCostsFiftyOnceAlsoWhenItWasMadeGood() {
        assertThat(IncidentScore.of(CLEAN.ended(AttemptRecord.State.REPAIRED, 9))
                        .points())
                .isEqualTo(50);
        var found = ATTEMPT.with(IncidentAttempt.Kind.LOSS, "", 0).with(IncidentAttempt.Kind.LOSS, "", 0);
        assertThat(points(found, List.of(), List.of())).isEqualTo(50);
    }

    @Test
    void givingUpAndWatchingTheSolutionLeaveNothing() {
        assertThat(IncidentScore.of(CLEAN.ended(AttemptRecord.State.GIVEN_UP, 0))
                        .points())
                .isZero();
        var solved = ATTEMPT.hinted(0).with(IncidentAttempt.Kind.SOLUTION, "", 0);
        assertThat(points(solved, List.of(), List.of())).isZero();
    }

    @Test
    void healingAFaultAgainIsFreeButAnotherGuessIsNot() {
        assertThat(countChanges("fault heal loss turtle1", "status", "fault heal loss turtle1"))
                .isOne();
        assertThat(countChanges("fault heal loss turtle1", "fault heal loss turtle2"))
                .isEqualTo(2);
        assertThat(countChanges("fault heal --all", "fault add isolate turtle1", "fault heal --all"))
                .isEqualTo(3);
    }

    private static int countChanges(String... lines) {
        var steps = IntStream.range(0, lines.length)
                .mapToObj(it -> IncidentFixtures.step(it, lines[it]))
                .toList();
        return IncidentFixtures.repaired(ATTEMPT, List.of(), steps).changes();
    }
}
