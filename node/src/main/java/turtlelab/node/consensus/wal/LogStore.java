package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/**
 * Durable storage for the Raft hard state and log entries. Used only by the log thread.
 *
 * <p>After one call fails, all later calls throw. The disk's contents are unknown after a failed
 * write or sync, so the node stops without retrying or acknowledging anything.
 */
public interface LogStore extends AutoCloseable {
    /**
     * Returns the newest entries found on opening, including all that are not known to be
     * committed. Available only once, because it is large.
     */
    Recovered recovered();

    /**
     * Streams the committed entries before {@link Recovered#start}, since the log may be far larger
     * than the heap. Call before the first write.
     *
     * @param from the first index to read
     * @param reader receives, in order, the entries that the log still has
     */
    void replay(long from, Consumer<RaftEntry> reader) throws IOException;

    /**
     * Reads appended entries again; empty if they were released. It returns only entries of the
     * previous entry's term, and the caller must be that term's leader: no other entries are sure
     * not to have been replaced later in the log.
     */
    List<RaftEntry> read(EntryRange range) throws IOException;

    /**
     * Writes the hard state, if not null, and consecutive entries. A first entry at or before the
     * last index replaces the suffix from its index. Durable only after the next {@link #sync}.
     */
    void append(@Nullable HardState hardState, List<RaftEntry> entries) throws IOException;

    /** Returns when everything appended so far would survive a loss of power. */
    void sync() throws IOException;

    /**
     * Allows truncation up to this index: these entries are committed and durable in the applied
     * state. The store deletes only what is cheap to delete, so {@link Recovered#start} may be
     * lower.
     */
    void release(long upToIndex) throws IOException;

    /**
     * Discards all entries and continues after the position of a durably installed snapshot.
     * Durable on return.
     */
    void restart(LogPosition position, HardState hardState) throws IOException;

    @Override
    void close() throws IOException;

    /**
     * @param start position just before the first entry
     * @param entries without a gap, ascending
     */
    record Recovered(HardState hardState, LogPosition start, List<RaftEntry> entries) {
        public static final Recovered NOTHING = new Recovered(HardState.INITIAL, LogPosition.ORIGIN, List.of());

        /** Position of the last entry; the start when there is none. */
        public LogPosition last() {
            return entries.isEmpty() ? start : entries.getLast().position();
        }
    }

    /**
     * The entries after a position.
     *
     * @param maxBytes their size, which the first may exceed
     */
    record EntryRange(LogPosition previous, long last, int maxBytes) {}
}
