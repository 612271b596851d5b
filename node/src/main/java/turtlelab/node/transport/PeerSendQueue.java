package turtlelab.node.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;

/**
 * A queue of outgoing messages for one member, bounded in count and bytes. While connected, a full
 * queue drops the newest message. While disconnected, only the newest few are kept, because older
 * ones would be stale on arrival. Thread-safe.
 */
final class PeerSendQueue {
    private static final int MAX_MESSAGES = 8192;
    private static final long MAX_BYTES = 16L << 20;
    private static final int KEPT_UNCONNECTED = 16;
    private static final int OVERHEAD = 64;

    @GuardedBy("this")
    private final Deque<RaftMessage> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long dropped;

    @GuardedBy("this")
    private boolean connected;

    /** What became of a message. */
    enum Offered {
        /** The queue was empty, so the writer must be woken. */
        FIRST,
        QUEUED,
        DROPPED
    }

    synchronized Offered offer(RaftMessage message) {
        if (!connected && waiting.size() >= KEPT_UNCONNECTED) {
            discardOldest();
        }
        if (waiting.size() >= MAX_MESSAGES || bytes >= MAX_BYTES) {
            dropped++;
            return Offered.DROPPED;
        }
        waiting.add(message);
        bytes += size(message);
        return waiting.size() == 1 ? Offered.FIRST : Offered.QUEUED;
    }

    synchronized @Nullable RaftMessage poll() {
        var message = waiting.poll();
        if (message != null) {
            bytes -= size(message);
        }
        return message;
    }

    synchronized void connected(boolean now) {
        connected = now;
        while (!connected && waiting.size() > KEPT_UNCONNECTED) {
            discardOldest();
        }
    }

    /** How many messages were dropped so far. */
    synchronized long dropped() {
        return dropped;
    }

    @GuardedBy("this")
    private void discardOldest() {
        if (poll() != null) {
            dropped++;
        }
    }

    private static long size(RaftMessage message) {
        return switch (message) {
            case RaftMessage.AppendEntries append ->
                OVERHEAD + append.entries().stream().mapToLong(RaftEntry::size).sum();
            case RaftMessage.ForwardedCommands forwarded ->
                OVERHEAD
                        + forwarded.commands().stream().mapToLong(Bytes::length).sum();
            case RaftMessage.SnapshotChunk chunk -> OVERHEAD + chunk.data().length();
            case RaftMessage.PreVoteRequest _,
                    RaftMessage.PreVoteResponse _,
                    RaftMessage.VoteRequest _,
                    RaftMessage.VoteResponse _,
                    RaftMessage.AppendAccepted _,
                    RaftMessage.AppendRefused _,
                    RaftMessage.Heartbeat _,
                    RaftMessage.HeartbeatResponse _,
                    RaftMessage.ForwardedChange _,
                    RaftMessage.ForwardRefused _,
                    RaftMessage.ReadIndexRequest _,
                    RaftMessage.ReadIndexResponse _,
                    RaftMessage.TimeoutNow _,
                    RaftMessage.SnapshotOffer _,
                    RaftMessage.SnapshotResponse _,
                    RaftMessage.Removed _ -> OVERHEAD;
        };
    }
}
