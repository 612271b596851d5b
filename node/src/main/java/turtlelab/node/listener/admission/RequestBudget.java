package turtlelab.node.listener.admission;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.HeapTotal;

/**
 * A memory budget for all client requests, of any protocol. A gRPC request reserves its declared length before it is
 * read, and an HTTP/1 request once it has arrived. Small requests have a separate budget, so they pass while large
 * ones wait. Thread-safe and non-blocking.
 */
public final class RequestBudget {
    /** The largest request that never waits, and the most that is read of a waiting request. */
    public static final int SMALL_BYTES = 16 * 1024;

    /** The time for the rest of a request whose memory others may need. */
    public static final Duration RECEIVE_TIMEOUT = Duration.ofMinutes(1);

    /** How long a client may send nothing of its request while memory is short. */
    public static final Duration STALL_TIMEOUT = Duration.ofSeconds(3);

    /** A small request needs this many times its size to be free, so that it leaves room for still smaller ones. */
    private static final int HEADROOM = 4;

    /** The minimum capacity of the wait queue; bytes read of waiting requests are off-heap. */
    private static final int MIN_QUEUE_CAPACITY = 512;

    private final HeapAccount small;
    private final ByteSemaphore large;
    private final Duration timeout;

    /**
     * @param bytes the budget for each of: small requests, large requests, and bytes read of
     *     waiting requests
     * @param timeout how long a large request may wait
     */
    public RequestBudget(long bytes, Duration timeout) {
        this.small = HeapTotal.OF_PROCESS.openAccount(bytes);
        this.large = new ByteSemaphore(
                HeapTotal.OF_PROCESS.openAccount(bytes, HeapShares.MESSAGE_RESERVE),
                Math.clamp(bytes / SMALL_BYTES, MIN_QUEUE_CAPACITY, Integer.MAX_VALUE));
        this.timeout = timeout;
    }

    /** Whether a request of this size is admitted immediately or not at all. */
    public static boolean isSmall(long bytes) {
        return bytes <= SMALL_BYTES;
    }

    /** Reserves memory for a small request; false if there is not enough. */
    public boolean tryAcquire(long bytes) {
        return HEADROOM * bytes <= small.available() && small.tryAcquire(bytes);
    }

    /** Reserves memory for a large request; completes with false on timeout or a full queue. */
    public CompletableFuture<Boolean> acquire(long bytes) {
        var granted = large.acquire(charge(bytes));
        if (!granted.isDone()) {
            var timer = new CompletableFuture<Void>();
            var _ = timer.thenRun(() -> large.cancel(granted));
            var _ = timer.completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS);
            var _ = granted.thenRun(() -> timer.cancel(false));
        }
        return granted;
    }

    /** Cancels a wait. The caller must still release memory that was already granted. */
    public void cancel(CompletableFuture<Boolean> granted) {
        large.cancel(granted);
    }

    /** Releases the memory of an admitted request. */
    public void release(long bytes) {
        if (isSmall(bytes)) {
            small.release(bytes);
        } else {
            large.release(charge(bytes));
        }
    }

    public boolean hasWaiters() {
        return large.hasWaiters();
    }

    /** The bytes currently reserved. */
    public long used() {
        return small.used() + large.used();
    }

    /** A request larger than the budget reserves all of it. */
    private long charge(long bytes) {
        return Math.min(bytes, large.capacity());
    }
}
