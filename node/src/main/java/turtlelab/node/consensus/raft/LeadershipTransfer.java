package turtlelab.node.consensus.raft;

import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftRefusal;

/**
 * A leadership transfer that was requested on this node (thesis 3.10). It is kept outside {@link Leader}, because its
 * outcome is known only after this node has stepped down.
 */
final class LeadershipTransfer {
    private final ReadyBuilder out;
    private MemberId to = MemberId.NONE;
    private long id;
    private int ticksLeft;

    LeadershipTransfer(ReadyBuilder out) {
        this.out = out;
    }

    boolean pending() {
        return !to.isNone();
    }

    boolean isTo(MemberId member) {
        return to.equals(member);
    }

    void begin(long requestId, MemberId target, int ticks) {
        id = requestId;
        to = target;
        ticksLeft = ticks;
    }

    /** Runs only while this node leads: after that, the election decides the outcome. */
    void tick() {
        if (pending() && --ticksLeft <= 0) {
            fail();
        }
    }

    /** A new leader is known: the transferee, another member, or this node again. */
    void leaderIs(MemberId leader) {
        if (!pending()) {
            return;
        }
        if (isTo(leader)) {
            to = MemberId.NONE;
            out.transferred(id);
        } else {
            fail();
        }
    }

    private void fail() {
        to = MemberId.NONE;
        out.refused(id, RaftRefusal.TRANSFER_TIMED_OUT);
    }
}
