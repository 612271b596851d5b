package turtlelab.node.consensus.raft.log;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;

/**
 * The in-memory log: consecutive entries after a start position, which marks the truncated prefix.
 * A ring buffer, so truncating either end copies nothing.
 */
public final class LogWindow {
    /** The entries, each at its index modulo the length. Invariant: the length is a power of two. */
    private @Nullable RaftEntry[] ring = new RaftEntry[1024];

    /** The last entry that was dropped. Its term is kept for the consistency check of the next entry (thesis 5.1). */
    private LogPosition start;

    /** The number of entries. Invariant: their indexes follow {@code start} without a gap. */
    private int size;

    private long bytes;

    public LogWindow(LogPosition start) {
        this.start = start;
    }

    /** The position before the first entry. */
    public LogPosition start() {
        return start;
    }

    public long lastIndex() {
        return start.index() + size;
    }

    public LogPosition last() {
        return new LogPosition(lastIndex(), term(lastIndex()));
    }

    /** Bytes of all entries held. */
    public long bytes() {
        return bytes;
    }

    public int size() {
        return size;
    }

    /** The term at an index; -1 when it is not held. */
    public long term(long index) {
        if (index == start.index()) {
            return start.term();
        }
        return holds(index) ? get(index).term() : -1;
    }

    /** Whether the log has this very entry; the origin is in every log. */
    public boolean matches(LogPosition position) {
        return term(position.index()) == position.term();
    }

    public boolean holds(long index) {
        return index > start.index() && index <= lastIndex();
    }

    /** The entry at an index that is held. */
    public RaftEntry get(long index) {
        var entry = holds(index) ? ring[slot(index)] : null;
        if (entry == null) {
            throw new IllegalArgumentException("entry %d is not in memory, which holds the entries after %d up to %d"
                    .formatted(index, start.index(), lastIndex()));
        }
        return entry;
    }

    /** Adds the entry that comes next. */
    public void append(RaftEntry entry) {
        if (entry.index() != lastIndex() + 1) {
            throw new IllegalArgumentException(entry.index() + " does not follow " + lastIndex());
        }
        if (size == ring.length) {
            grow();
        }
        ring[slot(entry.index())] = entry;
        size++;
        bytes += entry.size();
    }

    /** Drops the entry at the index and all later ones. */
    public void truncateFrom(long index) {
        while (lastIndex() >= index) {
            drop(lastIndex());
            size--;
        }
    }

    /** Drops entries up to the index, which must be held. */
    public void truncatePrefix(long upTo) {
        var position = new LogPosition(upTo, term(upTo));
        for (long index = start.index() + 1; index <= upTo; index++) {
            drop(index);
            size--;
            start = new LogPosition(index, index == upTo ? position.term() : start.term());
        }
    }

    /** Drops all entries and continues after a position. */
    public void restart(LogPosition position) {
        Arrays.fill(ring, null);
        start = position;
        size = 0;
        bytes = 0;
    }

    /** Returns entries in an inclusive range up to a byte limit, which the first may exceed. */
    public List<RaftEntry> slice(long from, long to, long maxBytes) {
        long budget = maxBytes - (from <= to ? get(from).size() : 0);
        long end = from;
        while (end < to && budget - get(end + 1).size() >= 0) {
            end++;
            budget -= get(end).size();
        }
        var entries = new RaftEntry[from <= to ? (int) (end - from + 1) : 0];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = get(from + i);
        }
        return Collections.unmodifiableList(Arrays.asList(entries));
    }

    /**
     * The last position at or before an index whose term is at most the given one: whatever lies
     * between cannot match an entry of that term. Not before the start.
     */
    public LogPosition lastUpTo(long index, long term) {
        long at = Math.min(index, lastIndex());
        while (at > start.index() && term(at) > term) {
            at--;
        }
        return at <= start.index() ? start : new LogPosition(at, term(at));
    }

    private void drop(long index) {
        bytes -= get(index).size();
        ring[slot(index)] = null;
    }

    private int slot(long index) {
        return (int) (index & (ring.length - 1));
    }

    private void grow() {
        var wider = new RaftEntry[ring.length * 2];
        for (long index = start.index() + 1; index <= lastIndex(); index++) {
            wider[(int) (index & (wider.length - 1))] = get(index);
        }
        ring = wider;
    }
}
