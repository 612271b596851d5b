package turtlelab.node.maintenance.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.sum.Stretch;
import turtlelab.node.state.sum.Sums;

class CoverageTest {
    private final Coverage coverage = new Coverage();

    private void read(long next, MemberId... silent) {
        coverage.compared(new Sums(0, List.of(new Stretch.Sum(0, next, -1))), Set.of(silent));
    }

    @Test
    void aSmallKeySpaceIsComparedWholeEachTime() {
        var whole = new Stretch(0, Coverage.ENOUGH);
        assertThat(coverage.stretches(1000)).containsExactly(whole);
        read(0);
        assertThat(coverage.isWhole()).isTrue();
        assertThat(coverage.stretches(1001)).containsExactly(whole);
    }

    @Test
    void aMemberThatMissedOnePartNeedsAnotherPass() {
        var member = new MemberId(2);
        read(77, member);
        read(0);
        assertThat(coverage.hasMissed(member)).isTrue();
        read(77);
        read(0);
        assertThat(coverage.hasMissed(member)).isFalse();
    }

    @Test
    void ofALargeOneWhatIsNewIsAlwaysComparedAndTheRestInTurns() {
        var revision = 1_000_000;
        assertThat(coverage.stretches(revision))
                .containsExactly(
                        new Stretch(0, Coverage.ENOUGH),
                        Stretch.since(revision - 50_000, Coverage.ENOUGH));
        read(77);
        assertThat(coverage.isWhole()).isFalse();
        assertThat(coverage.stretches(revision).getFirst())
                .isEqualTo(new Stretch(77, Coverage.ENOUGH));
    }
}
