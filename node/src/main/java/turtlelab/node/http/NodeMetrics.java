package turtlelab.node.http;

/** A source of the node's internal counters for {@code /metrics}. Thread-safe and non-blocking. */
public interface NodeMetrics {
    /** Reports zero for everything. */
    NodeMetrics UNKNOWN = new NodeMetrics() {
        @Override
        public long leaderChanges() {
            return 0;
        }

        @Override
        public long pendingProposals() {
            return 0;
        }

        @Override
        public long failedProposals() {
            return 0;
        }
    };

    /** How often this member has seen a new leader since it started. */
    long leaderChanges();

    /** Proposals currently in flight. */
    long pendingProposals();

    /** Proposals since the start that were refused or timed out. */
    long failedProposals();
}
