package turtlelab.node.listener.admission;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import turtlelab.node.base.HeapAccount;

/**
 * An asynchronous semaphore over bytes with a FIFO wait queue. Thread-safe, non-blocking, and
 * lock-free while there are no waiters.
 */
public final class ByteSemaphore {
    private final HeapAccount memory;
    private final int maxWaiters;

    private final Deque<Waiter> waiting = new ArrayDeque<>();
    private volatile boolean hasWaiters;

    private record Waiter(long need, CompletableFuture<Boolean> granted) {}

    /**
     * Creates a semaphore over an account.
     *
     * @param maxWaiters the queue length at which new waiters are rejected
     */
    public ByteSemaphore(HeapAccount memory, int maxWaiters) {
        this.memory = memory;
        this.maxWaiters = maxWaiters;
    }

    /** The total capacity in bytes. */
    public long capacity() {
        return memory.limit();
    }

    /** The bytes currently acquired. */
    public long used() {
        return memory.used();
    }

    boolean hasWaiters() {
        return hasWaiters;
    }

    /** Queues for the bytes, which are acquired if the result completes with true. */
    public CompletableFuture<Boolean> acquire(long need) {
        var waiter = new Waiter(need, new CompletableFuture<>());
        synchronized (waiting) {
            if (waiting.isEmpty() && memory.tryAcquire(need)) {
                waiter.granted.complete(true);
            } else if (need > memory.limit() || waiting.size() >= maxWaiters) {
                waiter.granted.complete(false);
            } else {
                waiting.add(waiter);
                hasWaiters = true;
            }
        }
        if (!waiter.granted.isDone()) {
            grantWaiters(); // A concurrent release may have missed this waiter.
        }
        return waiter.granted;
    }

    /** Releases bytes and grants them to waiters. */
    public void release(long counted) {
        memory.release(counted);
        if (hasWaiters) {
            grantWaiters();
        }
    }

    /** Cancels a wait, which may unblock the next waiter. */
    public void cancel(CompletableFuture<Boolean> granted) {
        if (granted.complete(false)) {
            synchronized (waiting) {
                waiting.removeIf(waiter -> waiter.granted.isDone());
            }
            grantWaiters();
        }
    }

    private void grantWaiters() {
        long unclaimed;
        do {
            unclaimed = 0;
            for (var waiter : next()) {
                if (!waiter.granted.complete(true)) {
                    unclaimed += waiter.need; // The wait was cancelled.
                }
            }
            memory.release(unclaimed);
        } while (unclaimed > 0 || rejectStarvedWaiter());
    }

    /** Rejects the first waiter if other accounts hold the memory that it needs, since no release would wake it. */
    private boolean rejectStarvedWaiter() {
        Waiter starved;
        synchronized (waiting) {
            starved = waiting.peek();
            if (starved == null || memory.used() > 0 || starved.need <= memory.available()) {
                return false;
            }
            waiting.remove();
        }
        starved.granted.complete(false);
        return true;
    }

    private List<Waiter> next() {
        var served = new ArrayList<Waiter>();
        synchronized (waiting) {
            for (var waiter = waiting.peek(); waiter != null && memory.tryAcquire(waiter.need); ) {
                served.add(waiting.remove());
                waiter = waiting.peek();
            }
            hasWaiters = !waiting.isEmpty();
        }
        return served;
    }
}
