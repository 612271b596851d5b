package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A node's background task, which runs on its own virtual thread until it is closed or finished.
 */
public final class BackgroundTask implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private BackgroundTask(String name, Body body) {
        this.thread = Thread.ofVirtual().name(name).unstarted(() -> run(body));
    }

    /** The task's body: usually a loop that sleeps between iterations. */
    public interface Body {
        void run(BackgroundTask task) throws InterruptedException;
    }

    /** Starts the task on a thread of this name. */
    public static BackgroundTask start(String name, Body body) {
        var task = new BackgroundTask(name, body);
        task.thread.start();
        return task;
    }

    private void run(Body body) {
        try {
            body.run(this);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sleeps for this duration; returns false as soon as the task is closed. */
    public boolean pause(Duration length) throws InterruptedException {
        return !closed.await(length.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Stops the task, and waits briefly for a running iteration. */
    @Override
    public void close() throws InterruptedException {
        closed.countDown();
        thread.join(STOP_TIMEOUT);
    }
}
