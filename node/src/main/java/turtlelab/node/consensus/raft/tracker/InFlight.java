package turtlelab.node.consensus.raft.tracker;

import java.util.ArrayDeque;
import java.util.Deque;

/** A window of unacknowledged appends to one follower, bounded in count and bytes. */
final class InFlight {
    private final int maxAppends;
    private final int maxBytes;
    private final Deque<Sent> sent = new ArrayDeque<>();
    private long bytes;

    InFlight(int maxAppends, int maxBytes) {
        this.maxAppends = maxAppends;
        this.maxBytes = maxBytes;
    }

    private record Sent(long lastIndex, long bytes) {}

    boolean full() {
        return sent.size() >= maxAppends || bytes >= maxBytes;
    }

    int size() {
        return sent.size();
    }

    void add(long lastIndex, long size) {
        sent.addLast(new Sent(lastIndex, size));
        bytes += size;
    }

    /** Releases the appends acknowledged up to this index. */
    void acknowledge(long match) {
        while (!sent.isEmpty() && sent.getFirst().lastIndex() <= match) {
            bytes -= sent.removeFirst().bytes();
        }
    }

    void clear() {
        sent.clear();
        bytes = 0;
    }
}
