package turtlelab.checker.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.Deadline;

/** A group of threads, each of which repeats one task. */
final class WorkloadThreads {

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private volatile boolean stopped;

    interface Task {
        void runOnce() throws InterruptedException;
    }

    void start(String name, Task task) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> repeat(task)));
    }

    private void repeat(Task task) {
        try {
            while (!stopped) {
                task.runOnce();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    /** Rethrows the first failure of a thread, such as a full disk. */
    void rethrowFailure() {
        var first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    /** Stops the threads by interrupting them. */
    void stopNow() {
        stopped = true;
        threads.forEach(Thread::interrupt);
    }

    /** Stops the threads, giving requests in flight until the deadline to complete. */
    void stopBy(Deadline deadline) {
        stopped = true;
        try {
            for (var thread : threads) {
                thread.join(deadline.left());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        stopNow();
    }

    /** Stops the threads after their current iteration. */
    void finish() throws InterruptedException {
        stopped = true;
        for (var thread : threads) {
            if (!thread.join(JOIN_TIMEOUT)) {
                thread.interrupt();
                thread.join(JOIN_TIMEOUT);
            }
        }
        rethrowFailure();
    }
}
