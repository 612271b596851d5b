package turtlelab.node.consensus.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.RaftMessage.AppendAccepted;

/** A queue that holds back messages until the state that they depend on is durable. */
final class PersistGate {
    private final Deque<Held> held = new ArrayDeque<>();
    private long submitted;
    private long persisted;

    private record Held(long task, RaftMessage message) {}

    /** Records that a disk task was submitted. */
    void submitted(long task) {
        submitted = task;
    }

    /** Holds a message back until all tasks submitted so far are synced. */
    void hold(RaftMessage message) {
        held.addLast(new Held(submitted, message));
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
            var next = held.removeFirst().message();
            if (!free.isEmpty() && covers(next, free.getLast())) {
                free.removeLast();
            }
            free.add(next);
        }
        return free;
    }

    private static boolean covers(RaftMessage later, RaftMessage earlier) {
        return later instanceof AppendAccepted second
                && earlier instanceof AppendAccepted first
                && second.to().equals(first.to())
                && second.term() == first.term()
                && second.match() >= first.match();
    }
}
