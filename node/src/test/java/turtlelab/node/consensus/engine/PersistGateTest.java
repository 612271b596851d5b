package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.AppendAccepted;

final class PersistGateTest {
    private static final MemberId ME = new MemberId(1);
    private static final MemberId LEADER = new MemberId(2);

    private final PersistGate gate = new PersistGate();

    @Test
    void aMessageIsSentWhenEverythingBeforeItIsSynced() {
        gate.submitted(1);
        gate.submitted(2);
        gate.hold(vote());
        gate.persisted(1);
        assertThat(gate.release()).isEmpty();
        gate.persisted(2);
        assertThat(gate.release()).containsExactly(vote());
        assertThat(gate.release()).isEmpty();
    }

    @Test
    void withNoPendingWriteItIsSentAtOnce() {
        gate.hold(vote());
        assertThat(gate.release()).containsExactly(vote());
    }

    @Test
    void ofConsecutiveAcknowledgementsOnlyTheHighestIsSent() {
        gate.hold(accepted(1, 5));
        gate.hold(accepted(1, 7));
        gate.hold(vote());
        gate.hold(accepted(1, 8));
        gate.hold(accepted(2, 9));
        assertThat(gate.release()).containsExactly(accepted(1, 7), vote(), accepted(1, 8), accepted(2, 9));
    }

    private static RaftMessage vote() {
        return new RaftMessage.VoteResponse(ME, LEADER, 3, true);
    }

    private static RaftMessage accepted(long term, long match) {
        return new AppendAccepted(ME, LEADER, term, match);
    }

    @Test
    void aStalledDiskKeepsOnlyTheNewestMessages() {
        gate.submitted(1);
        for (int round = 1; round <= 5_000; round++) {
            gate.hold(new RaftMessage.HeartbeatResponse(ME, LEADER, 3, round));
        }
        gate.persisted(1);
        assertThat(gate.release())
                .hasSizeLessThan(2_000)
                .endsWith(new RaftMessage.HeartbeatResponse(ME, LEADER, 3, 5_000));
    }
}
