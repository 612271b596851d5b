package turtlelab.node.sim.check;

/**
 * A violated invariant. A seeded bug must be detected through one that it is expected to violate.
 */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Invariant invariant;

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    public InvariantViolation(Invariant invariant, String format, Object... arguments) {
        super(invariant + ": " + format.formatted(arguments));
        this.invariant = invariant;
    }

    public Invariant invariant() {
        return invariant;
    }

    /** The invariants that are checked continuously. */
    public enum Invariant {
        /** At most one leader in each term. */
        ONE_LEADER,
        /** Logs that agree on an entry's index and term agree on all before it. */
        LOG_MATCHING,
        /** A new leader has everything that was committed in earlier terms. */
        LEADER_COMPLETENESS,
        /** A leader commits by counting only entries of its own term. */
        OWN_TERM_COUNTED,
        /** Every node applies the committed entry at each index. */
        COMMITTED_STAYS,
        /** Entries are applied in order and once, and never go back. */
        APPLY_IN_ORDER,
        /** Equal state at equal applied index. */
        EQUAL_STATE,
        /** A response is never older than one that completed before its request. */
        LINEARIZABLE,
        /** Term and vote, once synced, are never forgotten. */
        VOTE_REMEMBERED,
        /** No message is sent in a term that is not yet durable. */
        TERM_DURABLE,
        /** Entries, once synced, are found again. */
        LOG_DURABLE,
        /**
         * Each node has the membership of its applied index; quorums of consecutive memberships
         * overlap.
         */
        MEMBERSHIP,
        /** A leader has one membership change under way at most. */
        ONE_CHANGE,
        /** Only voters campaign, and none that has yet to apply a committed change of members. */
        VOTERS_ONLY,
        /** A tick that a node may sleep through only advances counters. */
        QUIET_TICKS,
        /** A node that should run stops, or throws. */
        NODE_STOPPED,
        /** With a healed quorum, writes and reads succeed within a bounded time. */
        LIVENESS,
        /** A leader that reaches a quorum stays leader. */
        STABLE_LEADER
    }
}
