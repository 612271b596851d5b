package turtlelab.node.base.work;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A node's background task, which runs on its own virtual thread until it is closed or finished.
 */
public final class Duty implements AutoCloseable {
    private static final Duration STOPPING = Duration.ofSeconds(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private Duty(String name, Course course) {
        this.thread = Thread.ofVirtual().name(name).unstarted(() -> run(course));
    }

    /**
 * The task's body: usually a loop that sleeps between iterations.
 */
    public interface Course {
        void run(Duty duty) throws InterruptedException;
    }

    /**
 * Starts the task on a thread of this name.
 */
    public static Duty start(String name, Course course) {
        var duty = new Duty(name, course);
        duty.thread.start();
        return duty;
    }

    private void run(Course course) {
        try {
            course.run(this);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
 * Sleeps for this duration; returns false as soon as the task is closed.
 */
    public boolean rest(Duration length) throws InterruptedException {
        return !closed.await(length.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
 * Stops the task, and waits briefly for a running iteration.
 */
    @Override
    public void close() throws InterruptedException {
        closed.countDown();
        thread.join(STOPPING);
    }
}
