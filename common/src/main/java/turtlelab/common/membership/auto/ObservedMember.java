package turtlelab.common.membership.auto;

import java.util.List;
import turtlelab.common.client.ProbedHealth;

/**
 * A member as the leader sees it.
 *
 * @param started whether it has published its name
 * @param health dead only after the policy's timeout without a response
 * @param caughtUp whether a learner has enough of the log to be promoted
 */
public record ObservedMember(
        long id, List<String> peerUrls, Role role, boolean started, ProbedHealth.State health, boolean caughtUp) {
    public ObservedMember {
        peerUrls = peerUrls.stream().sorted().toList();
    }

    /** The member's Raft role. */
    public enum Role {
        LEADER,
        FOLLOWER,
        LEARNER
    }

    public boolean voter() {
        return role != Role.LEARNER;
    }

    public boolean leads() {
        return role == Role.LEADER;
    }

    public boolean alive() {
        return health == ProbedHealth.State.ALIVE;
    }

    public boolean dead() {
        return health == ProbedHealth.State.DEAD;
    }

    /** Whether it was added but is not yet a started voter; at most one member may be pending. */
    boolean pending() {
        return !voter() || !started;
    }

    /** The ID as etcd prints it. */
    public String hex() {
        return Long.toHexString(id);
    }
}
