package turtlelab.node.maintenance.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.corruption.StateHashes;

class HashCoverageTest {
    private final HashCoverage coverage = new HashCoverage();

    private void read(long next, MemberId... unresponsive) {
        coverage.compared(new StateHashes(0, List.of(new RevisionSpan.Hash(0, next, -1))), Set.of(unresponsive));
    }

    @Test
    void aSmallKeySpaceIsComparedWholeEachTime() {
        var whole = new RevisionSpan(0, HashCoverage.WORK_LIMIT);
        assertThat(coverage.spans(1000)).containsExactly(whole);
        read(0);
        assertThat(coverage.isComplete()).isTrue();
        assertThat(coverage.spans(1001)).containsExactly(whole);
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
    void aLargeKeySpaceIsComparedInPartsButNewRevisionsAlways() {
        var revision = 1_000_000;
        assertThat(coverage.spans(revision))
                .containsExactly(
                        new RevisionSpan(0, HashCoverage.WORK_LIMIT),
                        RevisionSpan.since(revision - 50_000, HashCoverage.WORK_LIMIT));
        read(77);
        assertThat(coverage.isComplete()).isFalse();
        assertThat(coverage.spans(revision).getFirst()).isEqualTo(new RevisionSpan(77, HashCoverage.WORK_LIMIT));
    }
}
