package turtlelab.node.consensus.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.AppendAccepted;
import turtlelab.node.consensus.raft.RaftLimits;

/**
 * A queue that holds back messages until the state that they depend on is durable. While the disk
 * stalls it drops the oldest, which Raft tolerates like any loss.
 */
final class PersistGate {
    static final int MAX_HELD = 1024;
    private static final long MAX_BYTES = RaftLimits.DEFAULTS.uncommittedBytes();

    private final Deque<Held> held = new ArrayDeque<>();
    private long submitted;
    private long persisted;
    private long bytes;

    private record Held(long task, RaftMessage message) {}

    /** Records that a disk task was submitted. */
    void submitted(long task) {
        submitted = task;
    }

    /** Holds a message back until all tasks submitted so far are synced. */
    void hold(RaftMessage message) {
        held.addLast(new Held(submitted, message));
        bytes += commandBytes(message);
        while (held.size() > MAX_HELD || bytes > MAX_BYTES) {
            takeOldest();
        }
    }

    void persisted(long task) {
        persisted = Math.max(persisted, task);
    }

    /** Returns the messages that may be sent; of consecutive acknowledgements only the highest. */
    List<RaftMessage> release() {
        if (held.isEmpty() || held.getFirst().task() > persisted) {
            return List.of();
        }
        var free = new ArrayList<RaftMessage>();
        while (!held.isEmpty() && held.getFirst().task() <= persisted) {
            var next = takeOldest();
            if (!free.isEmpty() && covers(next, free.getLast())) {
                free.removeLast();
            }
            free.add(next);
        }
        return free;
    }

    private RaftMessage takeOldest() {
        var message = held.removeFirst().message();
        bytes -= commandBytes(message);
        return message;
    }

    private static long commandBytes(RaftMessage message) {
        return message instanceof RaftMessage.ForwardedCommands forwarded
                ? forwarded.commands().stream().mapToLong(Bytes::length).sum()
                : 0;
    }

    private static boolean covers(RaftMessage later, RaftMessage earlier) {
        return later instanceof AppendAccepted second
                && earlier instanceof AppendAccepted first
                && second.to().equals(first.to())
                && second.term() == first.term()
                && second.match() >= first.match();
    }
}
