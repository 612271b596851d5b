package turtlelab.node.consensus;

/**
 * The reason why consensus refused a request. A refused proposal is in no log and never will be, so
 * it is safe to retry.
 */
public enum RaftRefusal {
    /** No leader is known, or the addressed member is no longer leader. */
    NO_LEADER,
    /** Too many requests are in flight; retry later. */
    OVERLOADED,
    /** Another membership change is not yet applied. */
    CHANGE_IN_PROGRESS,
    /** Only the leader can do this, and this node is not the leader. */
    NOT_LEADER,
    /** The transferee is unknown, a learner, or unreachable. */
    BAD_TRANSFEREE,
    /** Leadership did not move within an election timeout. */
    TRANSFER_TIMED_OUT,
    /** This node was removed from the cluster. */
    REMOVED,
    /** This node is stopping. */
    STOPPED
}
