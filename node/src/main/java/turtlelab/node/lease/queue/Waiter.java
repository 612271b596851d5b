package turtlelab.node.lease.queue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The wait handle of a thread that waits in a queue or observes it. It is woken when something may have changed, and cancelled when no longer needed, which only ends its waits. The thread is never interrupted, since it reads the store: Java closes a file for all readers when one is interrupted.
 */
public final class Waiter {
    private final Semaphore woken = new Semaphore(0);
    private final CompletableFuture<Void> away = new CompletableFuture<>();

    /**
 * Wakes the thread to check again. Any thread.
 */
    public void wake() {
        woken.release();
    }

    /** Ends this wait and all later ones. Any thread. */
    public void sendAway() {
        away.complete(null);
        woken.release();
    }

    /**
 * Throws if cancelled, as all waits do.
 */
    public void stay() throws InterruptedException {
        if (away.isDone()) {
            throw new InterruptedException("the wait was cancelled");
        }
    }

    /**
 * Waits until woken or the timeout elapses.
 */
    public void await(Duration atMost) throws InterruptedException {
        stay();
        var _ = woken.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS);
        woken.drainPermits();
        stay();
    }

    /**
 * Waits for a future that has its own deadline.
 */
    <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        CompletableFuture.anyOf(answer, away).join();
        stay();
        return answer.join();
    }
}
