package turtlelab.node.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Message;
import turtlelab.node.consensus.SnapshotMark;
import turtlelab.node.consensus.raft.Input;

/**
 * Tests snapshot transfers between a leader and a follower, with the test as the network.
 */
final class SnapshotTrafficTest {
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId FOLLOWER = new MemberId(2);
    private static final long TERM = 3;
    private static final int PATIENCE = 2_500;

    private final byte[] state = new byte[1_000_000];
    private final SnapshotEnd leader = new SnapshotEnd(1, state);
    private final SnapshotEnd follower = new SnapshotEnd(2, new byte[0]);

    SnapshotTrafficTest() {
        new Random(1).nextBytes(state);
        leader.traffic.leads(TERM);
    }

    @Test
    void ofTwoOffersInARowTheSecondIsInstalled() {
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        follower.traffic.received(offer(7));
        exchange();
        tick(10);
        assertThat(follower.installed()).isEqualTo(state);
        assertThat(leader.told).containsExactly(new Input.SnapshotSent(FOLLOWER, 9));
        assertThat(follower.keepsSomething()).isFalse();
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
    void aFullDiskIsToldAndTriedAgainAfterAPauseUntilThereIsRoom() {
        follower.diskIsFull(true);
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        exchange();
        assertThat(leader.told).containsExactly(new Input.SnapshotSent(FOLLOWER, 0));
        assertThat(follower.keepsSomething()).isFalse();

        follower.diskIsFull(false);
        leader.traffic.wanted(FOLLOWER, 9);
        leader.work();
        assertThat(leader.sent).as("not at once").isEmpty();
        tick(PATIENCE);
        assertThat(follower.installed()).isEqualTo(state);
        assertThat(leader.told).contains(new Input.SnapshotSent(FOLLOWER, 9));
    }

    @Test
    void whatADeadSenderLeftBehindIsDiscarded() {
        follower.traffic.received(offer(7));
        follower.work();
        assertThat(follower.keepsSomething()).isTrue();
        follower.sent.clear();
        tick(PATIENCE);
        assertThat(follower.keepsSomething()).isFalse();
    }

    @Test
    void aMemberThatLeadsNoMoreSendsNothingMore() {
        leader.traffic.wanted(FOLLOWER, 8);
        leader.work();
        leader.traffic.leads(0);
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

    /**
 * Delivers all pending messages at once.
 */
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

    private static Message offer(long transfer) {
        var mark = new SnapshotMark(new LogPosition(5, 1), Membership.EMPTY);
        return new Message.SnapshotOffer(LEADER, FOLLOWER, TERM, transfer, mark);
    }
}
