package turtlelab.node.replica.maintenance;

import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateView;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.Storage;

/** The operations that maintenance needs from its replica. */
public interface MaintenanceAccess {
    /** Any thread. */
    ReplicatedState state();

    /** As {@link #state}, but its counters do not wait while a snapshot is loaded. */
    default StateView view() {
        return state();
    }

    /** Any thread. */
    Storage storage();

    /** Runs a task on the apply thread, between batches; false if it is rejected. Any thread. */
    boolean betweenBatches(Runnable task);

    /** Publishes the state again, which advances a running compaction. Apply thread. */
    void publish();

    /** Commits everything applied. Apply thread. */
    void commit();

    /** Commits everything applied and releases the file's free space. Apply thread. */
    void shrink();

    /** A snapshot of everything applied. Apply thread. */
    StateSnapshotReader snapshot();

    /** Forces the last commit to disk. Any thread but the apply thread; slow. */
    void sync();
}
