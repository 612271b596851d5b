package turtlelab.node.consensus.raft.tracker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.raft.tracker.ReadQueue.PendingRead;

final class ReadQueueTest {
    private static final MemberId ME = new MemberId(1);

    private final ReadQueue reads = new ReadQueue(3);

    @Test
    void readsThatWaitShareOneRound() {
        reads.add(read(1));
        reads.add(read(2));
        reads.open(5, 100);
        assertThat(reads.round()).isEqualTo(5);
        assertThat(reads.index()).isEqualTo(100);
        assertThat(reads.close()).containsExactly(read(1), read(2));
        assertThat(reads.roundOpen()).isFalse();
    }

    @Test
    void aReadThatComesDuringARoundWaitsForTheNext() {
        reads.add(read(1));
        reads.open(5, 100);
        reads.add(read(2));
        assertThat(reads.roundWanted()).isFalse();
        assertThat(reads.close()).containsExactly(read(1));
        assertThat(reads.roundWanted()).isTrue();
        reads.open(6, 101);
        assertThat(reads.close()).containsExactly(read(2));
    }

    @Test
    void noRoundIsNeededWithoutReads() {
        assertThat(reads.roundWanted()).isFalse();
    }

    @Test
    void readsBeyondTheLimitAreRejected() {
        assertThat(reads.add(read(1))).isTrue();
        assertThat(reads.add(read(2))).isTrue();
        assertThat(reads.add(read(3))).isTrue();
        assertThat(reads.add(read(4))).isFalse();
    }

    @Test
    void allAreAbandonedWhenTheLeaderStepsDown() {
        reads.add(read(1));
        reads.open(5, 100);
        reads.add(read(2));
        assertThat(reads.abandon()).containsExactly(read(1), read(2));
        assertThat(reads.roundOpen()).isFalse();
        assertThat(reads.roundWanted()).isFalse();
    }

    private static PendingRead read(long id) {
        return new PendingRead(ME, id);
    }
}
