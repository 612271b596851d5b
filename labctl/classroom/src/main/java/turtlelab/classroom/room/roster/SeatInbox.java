package turtlelab.classroom.room.roster;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import turtlelab.classroom.room.message.TrainerNotice;

/** A queue of the notices that one seat has not acknowledged. */
final class SeatInbox {
    private static final int MAX_NOTICES = 20;

    /** A reset that arrives later would undo work that the trainer has not seen. */
    private static final Duration RESET_TTL = Duration.ofSeconds(30);

    private record Sent(TrainerNotice notice, long when) {
        boolean isStale(long now) {
            boolean deletesLab =
                    notice.kind() == TrainerNotice.Kind.RESET || !notice.retry().isEmpty();
            return deletesLab && now - when > RESET_TTL.toMillis();
        }
    }

    private final Deque<Sent> waiting = new ArrayDeque<>();
    private CompletableFuture<List<TrainerNotice>> listener = new CompletableFuture<>();

    void add(TrainerNotice notice, long now) {
        waiting.addLast(new Sent(notice, now));
        if (waiting.size() > MAX_NOTICES) {
            waiting.removeFirst();
        }
        deliver(now);
    }

    /** Returns the next notices. A seat has one listener; the previous one completes empty. */
    CompletableFuture<List<TrainerNotice>> listen(long after, long now) {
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
