package turtlelab.node.app;

import turtlelab.node.http.NodeMetrics;
import turtlelab.node.replica.LocalReplica;

/** An adapter that exposes the replica's counters to {@code /metrics}. */
record ReplicaNodeMetrics(LocalReplica replica) implements NodeMetrics {
    @Override
    public long leaderChanges() {
        return replica.metrics().leaderChanges();
    }

    @Override
    public long pendingProposals() {
        return replica.metrics().pending();
    }

    @Override
    public long failedProposals() {
        return replica.metrics().failed();
    }
}
