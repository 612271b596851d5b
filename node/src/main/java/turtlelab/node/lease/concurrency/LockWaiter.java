package turtlelab.node.lease.concurrency;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The wait handle of a thread that waits in a queue or observes it. It is woken when something may
 * have changed, and cancelled when no longer needed, which only ends its waits. The thread is never
 * interrupted, since it reads the store: Java closes a file for all readers when one is
 * interrupted.
 */
public final class LockWaiter {
    private final Semaphore woken = new Semaphore(0);
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();

    /** Wakes the thread to check again. Any thread. */
    public void wake() {
        woken.release();
    }

    /** Ends this wait and all later ones. Any thread. */
    public void cancel() {
        cancelled.complete(null);
        woken.release();
    }

    /** Throws if cancelled, as all waits do. */
    public void checkCancelled() throws InterruptedException {
        if (cancelled.isDone()) {
            throw new InterruptedException("the wait was cancelled");
        }
    }

    /** Waits until woken or the timeout elapses. */
    public void await(Duration timeout) throws InterruptedException {
        checkCancelled();
        var _ = woken.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        woken.drainPermits();
        checkCancelled();
    }

    /** Waits for a future that has its own deadline. */
    <T> T await(CompletableFuture<T> future) throws InterruptedException {
        CompletableFuture.anyOf(future, cancelled).join();
        checkCancelled();
        return future.join();
    }
}
