package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A node's background task, which runs on its own virtual thread until it is closed or finished.
 */
public final class BackgroundTask implements AutoCloseable {
    /** The pause of a task that has nothing to do until it is woken. */
    public static final Duration UNTIL_WOKEN = Duration.ofMinutes(1);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    private final Semaphore woken = new Semaphore(0);
    private volatile boolean closed;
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

    /** Sleeps for this duration, or until woken; returns false as soon as the task is closed. */
    public boolean pause(Duration length) throws InterruptedException {
        if (!closed && woken.tryAcquire(length.toNanos(), TimeUnit.NANOSECONDS)) {
            woken.drainPermits();
        }
        return !closed;
    }

    /** Ends the current or the next pause. Any thread; nearly free if the task has not reacted to the last call. */
    public void wake() {
        if (woken.availablePermits() == 0) {
            woken.release();
        }
    }

    /** Stops the task, and waits briefly for a running iteration. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        woken.release();
        thread.join(STOP_TIMEOUT);
    }
}
