package turtlelab.node.app;

import turtlelab.node.http.Vitals;
import turtlelab.node.replica.LocalReplica;

/**
 * An adapter that exposes the replica's counters to {@code /metrics}.
 */
record ReplicaVitals(LocalReplica replica) implements Vitals {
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
