package turtlelab.classroom.room.roll;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import turtlelab.classroom.room.message.Notice;

/**
 * A queue of the notices that one seat has not acknowledged.
 */
final class Inbox {
    private static final int MOST = 20;

    /** A reset that arrives later would undo work that the teacher has not seen. */
    private static final Duration RESET_HOLDS = Duration.ofSeconds(30);

    private record Sent(Notice notice, long when) {
        boolean isStale(long now) {
            return notice.kind() == Notice.Kind.RESET && now - when > RESET_HOLDS.toMillis();
        }
    }

    private final Deque<Sent> waiting = new ArrayDeque<>();
    private CompletableFuture<List<Notice>> listener = new CompletableFuture<>();

    void add(Notice notice, long now) {
        waiting.addLast(new Sent(notice, now));
        if (waiting.size() > MOST) {
            waiting.removeFirst();
        }
        deliver(now);
    }

    /**
 * Returns the next notices. A seat has one listener; the previous one completes empty.
 */
    CompletableFuture<List<Notice>> listen(long after, long now) {
        release();
        listener = new CompletableFuture<>();
        waiting.removeIf(it -> it.notice().number() <= after);
        deliver(now);
        return listener;
    }

    void release() {
        listener.complete(List.of());
    }

    private void deliver(long now) {
        waiting.removeIf(it -> it.isStale(now));
        if (!waiting.isEmpty()) {
            listener.complete(waiting.stream().map(Sent::notice).toList());
        }
    }
}
