package turtlelab.node.consensus.raft.tracker;

import java.util.ArrayList;
import java.util.List;
import turtlelab.node.base.MemberId;

/**
 * The leader's queue of ReadIndex requests (thesis 6.4). A round records the commit index and is
 * confirmed once a quorum acknowledges a later heartbeat. Reads arriving meanwhile share the next
 * round.
 */
public final class ReadQueue {
    private final int limit;

    /** The reads for the next round. They cannot join the open one, whose heartbeats were sent before they arrived. */
    private final List<PendingRead> waiting = new ArrayList<>();

    /** The reads that the open round will confirm. It is empty exactly when no round is open. */
    private final List<PendingRead> inRound = new ArrayList<>();

    private long round;
    private long index;

    public ReadQueue(int limit) {
        this.limit = limit;
    }

    /** A pending read of a follower or of this node. */
    public record PendingRead(MemberId from, long id) {}

    /** Queues a read; false if the queue is full. */
    public boolean add(PendingRead read) {
        return waiting.size() < limit && waiting.add(read);
    }

    public boolean roundWanted() {
        return inRound.isEmpty() && !waiting.isEmpty();
    }

    public boolean roundOpen() {
        return !inRound.isEmpty();
    }

    /** Opens a heartbeat round for all waiting reads at the current commit index. */
    public void open(long newRound, long commit) {
        round = newRound;
        index = commit;
        inRound.addAll(waiting);
        waiting.clear();
    }

    /** The heartbeat round that must be acknowledged. */
    public long round() {
        return round;
    }

    /** The read index of the open round. */
    public long index() {
        return index;
    }

    /** Ends the confirmed round, and returns the reads that may now be served at {@link #index}. */
    public List<PendingRead> close() {
        var confirmed = List.copyOf(inRound);
        inRound.clear();
        return confirmed;
    }

    /** Removes and returns all reads without confirming them. */
    public List<PendingRead> abandon() {
        waiting.addAll(0, close());
        var abandoned = List.copyOf(waiting);
        waiting.clear();
        return abandoned;
    }
}
