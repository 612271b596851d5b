package turtlelab.node.consensus;

import turtlelab.node.base.Bytes;

/**
 * An entry of the replicated log. Index and term start at 1; 0 means "before the log".
 *
 * @param data empty for {@link EntryKind#EMPTY}; an encoded membership change and its context for
 *     {@link EntryKind#MEMBERSHIP}
 */
public record RaftEntry(long index, long term, EntryKind kind, Bytes data) {
    private static final int OVERHEAD_BYTES = 88;

    /** Its size in memory, as counted against limits. */
    public int size() {
        return data.length() + OVERHEAD_BYTES;
    }

    public LogPosition position() {
        return new LogPosition(index, term);
    }
}
