package turtlelab.node.consensus.raft;

import turtlelab.node.base.HeapLimit;

/**
 * Bounds of the core's memory and traffic. Byte limits scale with the heap; up to 512 MB these are
 * its parts, and with more they stay as they are:
 *
 * <pre>
 *  1/8   entries that are not committed; a leader's bound is also what followers have to hold
 *  1/16  applied entries for slow followers
 *  1/8   queued messages, 1/16 queued requests (EngineInbox)
 *  1/32  in flight to each follower
 * </pre>
 *
 * @param appendBytes entries in one append; a single larger entry still travels, alone
 * @param inFlightAppends appends that one follower has not yet acknowledged
 * @param inFlightBytes and their bytes
 * @param uncommittedBytes beyond it a leader refuses proposals
 * @param unappliedEntries committed entries that wait for the apply thread; beyond it a leader
 *     refuses proposals
 * @param retainedEntries applied entries kept in memory for slow followers: seconds of heavy load,
 *     since a follower that lost more needs a whole snapshot
 * @param retainedBytes and their bytes
 * @param waitingReads reads that wait for a round
 */
public record RaftLimits(
        int appendBytes,
        int inFlightAppends,
        int inFlightBytes,
        int uncommittedBytes,
        int unappliedEntries,
        int retainedEntries,
        int retainedBytes,
        int waitingReads) {
    private static final int MIB = 1 << 20;

    public static final RaftLimits DEFAULTS =
            new RaftLimits(MIB, 256, heapShare(32, 8), heapShare(8, 32), 20_000, 200_000, heapShare(16, 24), 100_000);

    private static int heapShare(int divisor, int maxMebibytes) {
        return (int) HeapLimit.part(divisor, (long) maxMebibytes * MIB);
    }

    /** The log window size above which a follower accepts no entries until it has applied some. */
    long heldBytes() {
        return retainedBytes + 2L * uncommittedBytes;
    }

    /** Returns these limits with a different number of retained entries, for snapshot tests. */
    public RaftLimits retaining(int entries) {
        return new RaftLimits(
                appendBytes,
                inFlightAppends,
                inFlightBytes,
                uncommittedBytes,
                unappliedEntries,
                entries,
                retainedBytes,
                waitingReads);
    }
}
