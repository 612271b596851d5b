package turtlelab.node.consensus.wal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/**
 * A buffer of the newest entries during recovery: all uncommitted ones, preceded by committed ones
 * up to a size limit. It allows reading a log that is far larger than the heap.
 */
final class NewestEntries {
    private final Deque<RaftEntry> entries = new ArrayDeque<>();
    private final long maxBytes;
    private final Consumer<RaftEntry> onEvict;
    private LogPosition start = LogPosition.ORIGIN;
    private long committed;
    private long bytes;

    /**
     * @param maxBytes the total size above which committed entries are evicted
     * @param onEvict receives the evicted entries in order
     */
    NewestEntries(long maxBytes, Consumer<RaftEntry> onEvict) {
        this.maxBytes = maxBytes;
        this.onEvict = onEvict;
    }

    /** The position just before the first entry held. */
    LogPosition start() {
        return start;
    }

    LogPosition last() {
        return entries.isEmpty() ? start : entries.getLast().position();
    }

    List<RaftEntry> all() {
        return new ArrayList<>(entries);
    }

    /** Discards all entries; the log continues after the position. */
    void restart(LogPosition position) {
        entries.clear();
        bytes = 0;
        start = position;
    }

    /** Adds an entry whose index is at most last + 1, replacing the suffix from that index. */
    void put(RaftEntry entry) {
        while (!entries.isEmpty() && entries.getLast().index() >= entry.index()) {
            bytes -= entries.removeLast().size();
        }
        entries.addLast(entry);
        bytes += entry.size();
        evict();
    }

    /** Marks entries up to the index as committed, which allows their eviction. */
    void committed(long index) {
        committed = Math.max(committed, index);
        evict();
    }

    private void evict() {
        while (bytes > maxBytes && entries.getFirst().index() <= committed) {
            var oldest = entries.removeFirst();
            bytes -= oldest.size();
            start = oldest.position();
            onEvict.accept(oldest);
        }
    }
}
