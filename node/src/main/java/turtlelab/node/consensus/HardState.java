package turtlelab.node.consensus;

import turtlelab.node.base.MemberId;

/**
 * A node's persistent Raft state: its term, its vote in that term ({@link MemberId#NONE} for none),
 * and its commit index. The commit index is a hint: losing its last value is safe.
 */
public record HardState(long term, MemberId vote, long commit) {
    public static final HardState INITIAL = new HardState(0, MemberId.NONE, 0);
}
