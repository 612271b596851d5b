package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.util.List;

/**
 * The WAL directory, locked by one process at a time. Creates, renames and deletes survive a power
 * loss only after {@link #sync}.
 */
public interface LogDirectory extends AutoCloseable {
    /** The path, for error messages. */
    String name();

    List<String> list() throws IOException;

    /** A new file of zeros whose size and blocks need no flushing later; replaces a leftover. */
    LogFile create(String name, long size) throws IOException;

    LogFile open(String name) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    void sync() throws IOException;

    /** Hints that a file of this size will be created soon, so it can be preallocated. */
    void prepare(long size);

    @Override
    void close() throws IOException;
}
