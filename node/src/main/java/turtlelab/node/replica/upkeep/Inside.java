package turtlelab.node.replica.upkeep;

import turtlelab.node.state.State;
import turtlelab.node.storage.ImageReader;
import turtlelab.node.storage.Storage;

/**
 * The operations that maintenance needs from its replica.
 */
public interface Inside {
    /** Any thread. */
    State state();

    /** Any thread. */
    Storage storage();

    /**
 * Runs a task on the apply thread, between batches; false if it is rejected. Any thread.
 */
    boolean betweenBatches(Runnable errand);

    /**
 * Publishes the state again, which advances a running compaction. Apply thread.
 */
    void publish();

    /** Commits everything applied. Apply thread. */
    void commit();

    /**
 * Commits everything applied and releases the file's free space. Apply thread.
 */
    void shrink();

    /**
 * A snapshot of everything applied. Apply thread.
 */
    ImageReader image();

    /** Forces the last commit to disk. Any thread but the apply thread; slow. */
    void sync();
}
