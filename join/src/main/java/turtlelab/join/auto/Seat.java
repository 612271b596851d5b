package turtlelab.join.auto;

import java.util.List;
import turtlelab.join.cluster.Health;

/**
 * A member as the leader sees it.
 * @param started whether it has published its name
 * @param vital dead only after the policy's timeout without a response
 * @param caughtUp whether a learner has enough of the log to be promoted
 */
public record Seat(
        long id,
        List<String> peerUrls,
        Kind kind,
        boolean started,
        Health.State vital,
        boolean caughtUp) {
    public Seat {
        peerUrls = peerUrls.stream().sorted().toList();
    }

    /**
 * The member's Raft role.
 */
    public enum Kind {
        LEADER,
        FOLLOWER,
        LEARNER
    }

    public boolean voter() {
        return kind != Kind.LEARNER;
    }

    public boolean leads() {
        return kind == Kind.LEADER;
    }

    public boolean alive() {
        return vital == Health.State.ALIVE;
    }

    public boolean dead() {
        return vital == Health.State.DEAD;
    }

    /**
 * Whether it was added but is not yet a started voter; at most one member may be pending.
 */
    boolean pending() {
        return !voter() || !started;
    }

    /**
 * The ID as etcd prints it.
 */
    public String hex() {
        return Long.toHexString(id);
    }
}
