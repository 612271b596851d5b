package turtlelab.node.grpc.room;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import turtlelab.node.front.room.Room;

/**
 * A memory budget for all responses, from reading their data until they are sent, so that many large ones cannot exhaust the heap. Small responses are not counted: the number of requests bounds them. A waiting call holds no memory, so waiters cannot deadlock. Thread-safe and non-blocking.
 */
public final class AnswerBudget {
    /**
 * The response size that needs no reservation.
 */
    static final int FREE_BYTES = 16 * 1024;

    /**
 * Memory is reserved in steps, not for each key.
 */
    private static final int STEP_BYTES = 16 * 1024;

    private static final int MOST_WAITING = 1024;

    private final Room room;
    private final long patienceMillis;

    /**
 * 
 * @param bytes the budget for all responses
 * @param patience the total time that one call may wait for memory
 */
    public AnswerBudget(long bytes, Duration patience) {
        this.room = new Room(bytes, MOST_WAITING);
        this.patienceMillis = patience.toMillis();
    }

    /**
 * Returns an empty share for one call.
 */
    public Share share() {
        return new Share();
    }

    /**
 * The bytes currently reserved.
 */
    long taken() {
        return room.taken();
    }

    /**
 * The memory reservation of one call's response.
 */
    public final class Share implements Held {
        private long used;
        private long counted;
        private boolean closed;
        private @Nullable CompletableFuture<Boolean> patience;

        @Override
        public synchronized boolean take(long more) {
            if (closed) {
                return false;
            }
            long want = used + more;
            if (want > FREE_BYTES && want > counted) {
                long step = Math.ceilDiv(want - counted, STEP_BYTES) * STEP_BYTES;
                if (!room.take(step)) {
                    return false;
                }
                counted += step;
            }
            used = want;
            return true;
        }

        /**
 * Releases everything and waits for a larger reservation, for a retry; completes with false if none is granted.
 */
        public CompletableFuture<Boolean> turn() {
            long need;
            CompletableFuture<Boolean> end;
            synchronized (this) {
                need = counted + STEP_BYTES;
                if (patience == null) {
                    patience =
                            new CompletableFuture<Boolean>()
                                    .completeOnTimeout(
                                            false, patienceMillis, TimeUnit.MILLISECONDS);
                }
                end = patience;
            }
            empty();
            var come = room.await(need);
            var _ = end.thenRun(() -> room.giveUp(come));
            return come.thenApply(has -> has && hold(need));
        }

        private boolean hold(long reserved) {
            synchronized (this) {
                if (!closed) {
                    counted += reserved;
                    return true;
                }
            }
            room.giveBack(reserved);
            return false;
        }

        private void empty() {
            long all;
            synchronized (this) {
                all = counted;
                counted = 0;
                used = 0;
            }
            room.giveBack(all);
        }

        @Override
        public void close() {
            synchronized (this) {
                closed = true;
            }
            empty();
        }
    }
}
