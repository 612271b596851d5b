package turtlelab.node.replica;

import turtlelab.node.replica.maintenance.MaintenanceAccess;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateView;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.Storage;

/** An adapter that gives maintenance tasks access to a replica's internals. */
record ReplicaMaintenanceAccess(
        LocalReplica replica, CommitScheduler commits, CurrentState current, LeaderTracker leaderTracker)
        implements MaintenanceAccess {
    @Override
    public ReplicatedState state() {
        return current.get();
    }

    @Override
    public StateView view() {
        return current;
    }

    @Override
    public Storage storage() {
        return commits.storage();
    }

    @Override
    public boolean betweenBatches(Runnable task) {
        return leaderTracker.betweenBatches(task);
    }

    @Override
    public void publish() {
        replica.endOfBatch();
    }

    @Override
    public void commit() {
        replica.commit();
    }

    @Override
    public void shrink() {
        replica.shrink();
    }

    @Override
    public StateSnapshotReader snapshot() {
        return replica.snapshot();
    }

    @Override
    public void sync() {
        commits.syncNow();
    }
}
