package turtlelab.common.membership.join;

import java.util.List;

/** The outcome of a join. */
public sealed interface JoinResult {
    /** The cluster does not exist yet: register and bootstrap it with the other nodes. */
    record Bootstrap(List<String> peerUrls) implements JoinResult {}

    /** Restart from the data directory; nothing was changed. */
    record Resume() implements JoinResult {}

    /**
     * The node is now a member of a running cluster.
     *
     * @param initialCluster all members, including the new one
     * @param learner whether it is a learner
     */
    record Join(long id, List<String> peerUrls, String initialCluster, boolean learner) implements JoinResult {}

    /** The node must not start; the cluster is no worse off than before. */
    record Refused(Kind kind, String reason) implements JoinResult {}

    /** The reason for a refusal. */
    enum Kind {
        /** The request is invalid, such as a name in use or a missing member entry. */
        USAGE,
        /** The quorum would be at risk. */
        GUARD,
        /** The cluster is at its maximum size. */
        FULL,
        /** No member responds, or the service that lists them does not. */
        DOWN,
        /** Another node is joining: retry. */
        RACE
    }
}
