package turtlelab.node.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A writer that stores a leader's snapshot next to the live state. It is written and sealed on the
 * snapshot thread, and nothing changes before {@link #install}.
 */
public interface RaftSnapshotWriter extends AutoCloseable {
    void write(ByteBuffer bytes) throws IOException;

    /**
     * Completes the snapshot and makes it durable.
     *
     * @throws IOException when it is corrupt or incomplete, or the disk is full; the state is
     *     unaffected
     */
    void seal() throws IOException;

    /**
     * Replaces the state with the sealed snapshot. Called on the apply thread while nothing is
     * applied. After a crash either the old or the new state is found, never a mixture.
     *
     * @throws IOException which is fatal: it is unknown which state is current
     */
    void install() throws IOException;

    /** Removes what was not installed. */
    @Override
    void close();
}
