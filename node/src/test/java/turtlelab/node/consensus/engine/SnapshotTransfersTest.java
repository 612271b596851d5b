package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftSnapshotMeta;
import turtlelab.node.consensus.raft.RaftInput;

/** Tests snapshot transfers between a leader and a follower, with the test as the network. */
final class SnapshotTransfersTest {
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId FOLLOWER = new MemberId(2);
    private static final long TERM = 3;
    private static final int TIMEOUT = 2_500;

    private final byte[] state = new byte[1_000_000];
    private final SnapshotPeerFixture leader = new SnapshotPeerFixture(1, state);
    private final SnapshotPeerFixture follower = new SnapshotPeerFixture(2, new byte[0]);

    SnapshotTransfersTest() {
        new Random(1).nextBytes(state);
        leader.traffic.setLeaderTerm(TERM);
    }

    @Test
    void ofTwoOffersInARowTheSecondIsInstalled() {
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        follower.traffic.received(offer(7));
        exchange();
        tick(10);
        assertThat(follower.installed()).isEqualTo(state);
        assertThat(leader.told).containsExactly(new RaftInput.SnapshotSent(FOLLOWER, 9));
        assertThat(follower.hasPartialSnapshot()).isFalse();
    }

    @Test
    void aNewOfferTakesThePlaceOfATransferInItsMiddle() {
        follower.traffic.received(offer(7));
        follower.work();
        follower.sent.clear();
        leader.traffic.wanted(FOLLOWER, 8);
        tick(10);
        assertThat(follower.installed()).isEqualTo(state);
    }

    @Test
    void aFullDiskIsReportedAndRetriedWithBackoffUntilThereIsSpace() {
        follower.diskIsFull(true);
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        exchange();
        assertThat(leader.told).containsExactly(new RaftInput.SnapshotSent(FOLLOWER, 0));
        assertThat(follower.hasPartialSnapshot()).isFalse();

        follower.diskIsFull(false);
        leader.traffic.wanted(FOLLOWER, 9);
        leader.work();
        assertThat(leader.sent).as("not at once").isEmpty();
        tick(TIMEOUT);
        assertThat(follower.installed()).isEqualTo(state);
        assertThat(leader.told).contains(new RaftInput.SnapshotSent(FOLLOWER, 9));
    }

    @Test
    void whatADeadSenderLeftBehindIsDiscarded() {
        follower.traffic.received(offer(7));
        follower.work();
        assertThat(follower.hasPartialSnapshot()).isTrue();
        follower.sent.clear();
        tick(TIMEOUT);
        assertThat(follower.hasPartialSnapshot()).isFalse();
    }

    @Test
    void aDeposedLeaderStopsSending() {
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        leader.traffic.setLeaderTerm(0);
        exchange();
        assertThat(follower.installed()).isEmpty();
        assertThat(leader.sent).isEmpty();
    }

    private void tick(int times) {
        for (int tick = 0; tick < times; tick++) {
            leader.traffic.tick();
            follower.traffic.tick();
            leader.work();
            follower.work();
            exchange();
        }
    }

    /** Delivers all pending messages at once. */
    private void exchange() {
        while (!leader.sent.isEmpty() || !follower.sent.isEmpty()) {
            var fromLeader = leader.sent.poll();
            if (fromLeader != null) {
                follower.traffic.received(fromLeader);
                follower.work();
            }
            var fromFollower = follower.sent.poll();
            if (fromFollower != null) {
                leader.traffic.received(fromFollower);
                leader.work();
            }
        }
    }

    private static RaftMessage offer(long transfer) {
        var mark = new RaftSnapshotMeta(new LogPosition(5, 1), Membership.EMPTY);
        return new RaftMessage.SnapshotOffer(LEADER, FOLLOWER, TERM, transfer, mark);
    }
}
