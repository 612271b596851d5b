package turtlelab.node.listener.admission;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;
import turtlelab.node.base.TimeSource;

/**
 * The memory budget for HTTP/1 bodies that are still arriving. Incomplete bodies could fill it and then wait for each
 * other, so one at a time may overdraw it, for a limited time. Thread-safe; blocks.
 */
public final class UploadBudget {
    /** The beginning of a body, its request and the stack of a thread that waits for its client. */
    private static final int THREAD_BYTES = 16 * 1024;

    private static final Duration RECHECK_INTERVAL = Duration.ofMillis(100);

    private final HeapTotal total;
    private final HeapAccount memory;
    private final Duration timeout;
    private final TimeSource time;
    private final Semaphore overdraft = new Semaphore(1, true);

    /**
     * Creates the budget.
     *
     * @param timeout how long one body may wait for memory in all
     */
    public UploadBudget(HeapTotal total, long bytes, Duration timeout, TimeSource time) {
        this.total = total;
        this.memory = total.openAccount(bytes);
        this.timeout = timeout;
        this.time = time;
    }

    public Reservation open() {
        total.draw(THREAD_BYTES);
        return new Reservation();
    }

    /** The memory of one body. Only the request's thread uses it. */
    public final class Reservation implements AutoCloseable {
        private long reserved;
        private Duration waited = Duration.ZERO;
        private boolean isOverdrawing;
        private long overdraftDeadline;

        private Reservation() {}

        /** Waits for more memory or for the right to overdraw. Returns false if it gets neither in time. */
        public boolean tryGrow(int bytes) {
            while (!isOverdrawing && !memory.tryAcquire(bytes)) {
                if (waited.compareTo(timeout) >= 0) {
                    return false;
                }
                waited = waited.plus(RECHECK_INTERVAL);
                isOverdrawing = Uninterruptibles.tryAcquireUninterruptibly(
                        overdraft, RECHECK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
                overdraftDeadline = time.deadline(RequestBudget.RECEIVE_TIMEOUT);
            }
            if (isOverdrawing) {
                memory.add(bytes);
            }
            reserved += bytes;
            return true;
        }

        /** Whether other bodies may be waiting for this one, so that its client must keep sending. */
        public boolean isOverdrawing() {
            return isOverdrawing;
        }

        /** Whether the body has overdrawn the budget for too long. */
        public boolean isOverdue() {
            return isOverdrawing && time.isPast(overdraftDeadline);
        }

        @Override
        public void close() {
            total.draw(-THREAD_BYTES);
            memory.release(reserved);
            if (isOverdrawing) {
                overdraft.release();
            }
        }
    }
}
