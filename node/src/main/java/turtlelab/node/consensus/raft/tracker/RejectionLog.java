package turtlelab.node.consensus.raft.tracker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.raft.tracker.RejectedMessage.Reason;

/** The messages that a node has lately refused or ignored, which a lab shows to explain its decisions. */
public final class RejectionLog {
    private static final int MAX_KEPT = 8;

    private final Deque<RejectedMessage> latest = new ArrayDeque<>();
    private long count;

    /** Adds a message with the values that decided against it. */
    public void add(RaftMessage message, Reason reason, Object... values) {
        if (latest.size() == MAX_KEPT) {
            latest.removeFirst();
        }
        latest.add(new RejectedMessage(++count, removePayload(message), reason, List.of(values)));
    }

    /** The number of rejections so far. */
    public long count() {
        return count;
    }

    /** Gives the latest message another reason, if it was added after this count and as one that is ignored. */
    public void replaceIgnored(long earlierCount, Reason reason, Object... values) {
        if (count > earlierCount && !latest.getLast().reason().isRefusal()) {
            var ignored = latest.removeLast();
            latest.add(new RejectedMessage(ignored.number(), ignored.message(), reason, List.of(values)));
        }
    }

    /** The latest rejections, the oldest first. */
    public List<RejectedMessage> latest() {
        return List.copyOf(latest);
    }

    /** A payload may have megabytes, which no memory budget would account for here. */
    private static RaftMessage removePayload(RaftMessage message) {
        var from = message.from();
        var to = message.to();
        long term = message.term();
        return switch (message) {
            case RaftMessage.AppendEntries it ->
                new RaftMessage.AppendEntries(from, to, term, it.previous(), List.of(), it.commit());
            case RaftMessage.ForwardedCommands it ->
                new RaftMessage.ForwardedCommands(from, to, term, it.id(), List.of());
            case RaftMessage.SnapshotChunk it ->
                new RaftMessage.SnapshotChunk(from, to, term, it.transfer(), it.offset(), Bytes.EMPTY, 0, it.last());
            default -> message;
        };
    }
}
