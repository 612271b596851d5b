package turtlelab.node.consensus;

import turtlelab.node.base.Bytes;

/**
 * An entry of the replicated log. Index and term start at 1; 0 means "before the log".
 * @param data empty for {@link EntryKind#EMPTY}; an encoded membership change and its context for {@link EntryKind#MEMBERSHIP}
 */
public record Entry(long index, long term, EntryKind kind, Bytes data) {
    private static final int BESIDE_DATA = 88;

    /**
 * Its size in memory, as counted against limits.
 */
    public int size() {
        return data.length() + BESIDE_DATA;
    }

    public LogPosition position() {
        return new LogPosition(index, term);
    }
}
