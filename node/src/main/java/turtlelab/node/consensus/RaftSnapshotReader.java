package turtlelab.node.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A sequential, one-time reader of a pinned snapshot of applied state. Not thread-safe; close it.
 */
public interface RaftSnapshotReader extends AutoCloseable {
    RaftSnapshotMeta metadata();

    /** Puts the next bytes into the buffer; returns their number, -1 at the end. */
    int read(ByteBuffer into) throws IOException;

    @Override
    void close();
}
