package turtlelab.node.front.room;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A memory budget for all client requests, of any protocol. Each request reserves its declared length before it is read. Small requests have a separate budget, so they pass while large ones wait. Thread-safe and non-blocking.
 */
public final class RequestRoom {
    /**
 * The largest request that never waits, and the most that is read of a waiting request.
 */
    public static final int SMALL_BYTES = 16 * 1024;

    /**
 * The minimum capacity of the wait queue; bytes read of waiting requests are off-heap.
 */
    private static final int MOST_WAITING = 512;

    private final Room small;
    private final Room large;
    private final Duration patience;

    /**
 * 
 * @param bytes the budget for each of: small requests, large requests, and bytes read of waiting requests
 * @param patience how long a large request may wait
 */
    public RequestRoom(long bytes, Duration patience) {
        this.small = new Room(bytes, 0);
        this.large =
                new Room(bytes, Math.clamp(bytes / SMALL_BYTES, MOST_WAITING, Integer.MAX_VALUE));
        this.patience = patience;
    }

    /**
 * Whether a request of this size is admitted immediately or not at all.
 */
    public static boolean isSmall(long bytes) {
        return bytes <= SMALL_BYTES;
    }

    /**
 * Reserves memory for a small request; false if there is not enough.
 */
    public boolean take(long bytes) {
        return small.take(bytes);
    }

    /**
 * Reserves memory for a large request; completes with false on timeout or a full queue.
 */
    public CompletableFuture<Boolean> await(long bytes) {
        var come = large.await(charge(bytes));
        if (!come.isDone()) {
            var end = new CompletableFuture<Void>();
            var _ = end.thenRun(() -> large.giveUp(come));
            var _ = end.completeOnTimeout(null, patience.toNanos(), TimeUnit.NANOSECONDS);
            var _ = come.thenRun(() -> end.cancel(false));
        }
        return come;
    }

    /**
 * Cancels a wait. The caller must still release memory that was already granted.
 */
    public void giveUp(CompletableFuture<Boolean> come) {
        large.giveUp(come);
    }

    /**
 * Releases the memory of an admitted request.
 */
    public void giveBack(long bytes) {
        if (isSmall(bytes)) {
            small.giveBack(bytes);
        } else {
            large.giveBack(charge(bytes));
        }
    }

    /**
 * The bytes currently reserved.
 */
    public long taken() {
        return small.taken() + large.taken();
    }

    /**
 * A request larger than the budget reserves all of it.
 */
    private long charge(long bytes) {
        return Math.min(bytes, large.bytes());
    }
}
