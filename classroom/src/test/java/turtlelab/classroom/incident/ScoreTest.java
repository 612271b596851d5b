package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScoreTest {
    private static final Shift SHIFT = Played.SHIFT;
    private static final Account CLEAN = Played.repaired(SHIFT, List.of(), List.of());

    private static int points(Shift shift, List<Outage> outages, List<Step> steps) {
        return Score.of(Played.repaired(shift, outages, steps)).points();
    }

    private static List<Step> steps(int count, String line) {
        return IntStream.range(0, count).mapToObj(it -> Played.step(it, line)).toList();
    }

    @Test
    void onlySecondsWithoutServiceAfterParCost() {
        assertThat(points(SHIFT, List.of(new Outage(0, 240_000)), List.of())).isEqualTo(100);
        assertThat(points(SHIFT, List.of(new Outage(0, 274_000)), List.of())).isEqualTo(94);
    }

    @Test
    void eachStepAboveParCostsTwoAndLookingNothing() {
        assertThat(points(SHIFT, List.of(), steps(4, "restart"))).isEqualTo(100);
        assertThat(points(SHIFT, List.of(), steps(7, "restart"))).isEqualTo(94);
        assertThat(points(SHIFT, List.of(), steps(50, "status"))).isEqualTo(100);
    }

    @Test
    void forceCostsTen() {
        assertThat(points(SHIFT, List.of(), steps(1, "fault add kill all --force"))).isEqualTo(90);
    }

    @Test
    void aHintCostsFiveUntilNoneIsLeft() {
        assertThat(points(SHIFT.hinted(0), List.of(), List.of())).isEqualTo(95);
        var greedy = SHIFT.hinted(0).hinted(0).hinted(0).hinted(0);
        assertThat(points(greedy, List.of(), List.of())).isEqualTo(85);
    }

    @Test
    void aLossCostsFiftyOnceAlsoWhenItWasMadeGood() {
        assertThat(Score.of(CLEAN.ended(Account.State.REPAIRED, 9)).points()).isEqualTo(50);
        var found = SHIFT.with(Shift.Kind.LOSS, "", 0).with(Shift.Kind.LOSS, "", 0);
        assertThat(points(found, List.of(), List.of())).isEqualTo(50);
    }

    @Test
    void givingUpAndWatchingTheSolutionLeaveNothing() {
        assertThat(Score.of(CLEAN.ended(Account.State.GIVEN_UP, 0)).points()).isZero();
        var solved = SHIFT.hinted(0).with(Shift.Kind.SOLUTION, "", 0);
        assertThat(points(solved, List.of(), List.of())).isZero();
    }
}
