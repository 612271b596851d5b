package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. Several threads may read concurrently, also while one writes and another syncs. All
 * buffers must be heap buffers. Thread interrupts have no effect.
 */
public interface StateFile extends AutoCloseable {
    long size() throws IOException;

    /** Fills the buffer; an {@link java.io.EOFException} when the file ends before. */
    void read(long position, ByteBuffer into) throws IOException;

    /** Writes all that remains in the buffer; the file grows when it has to. */
    void write(long position, ByteBuffer bytes) throws IOException;

    /** Truncates the file to a size. */
    void truncate(long size) throws IOException;

    /** Makes all earlier changes to the file durable. */
    void sync() throws IOException;

    /** Waits for running operations; later ones fail. Idempotent. */
    @Override
    void close() throws IOException;
}
