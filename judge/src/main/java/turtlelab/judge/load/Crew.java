package turtlelab.judge.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import turtlelab.join.base.Deadline;

/**
 * A group of threads, each of which repeats one task.
 */
final class Crew {

    private static final Duration ENDING = Duration.ofSeconds(60);

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private volatile boolean isOver;

    interface Chore {
        void once() throws InterruptedException;
    }

    void start(String name, Chore chore) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> repeat(chore)));
    }

    private void repeat(Chore chore) {
        try {
            while (!isOver) {
                chore.once();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    /**
 * Rethrows the first failure of a thread, such as a full disk.
 */
    void check() {
        var met = failure.get();
        if (met != null) {
            throw met;
        }
    }

    /**
 * Stops the threads by interrupting them.
 */
    void dismiss() {
        isOver = true;
        threads.forEach(Thread::interrupt);
    }

    /**
 * Stops the threads, giving requests in flight until the deadline to complete.
 */
    void dismissBy(Deadline deadline) {
        isOver = true;
        try {
            for (var thread : threads) {
                thread.join(deadline.left());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        dismiss();
    }

    /**
 * Stops the threads after their current iteration.
 */
    void finish() throws InterruptedException {
        isOver = true;
        for (var thread : threads) {
            if (!thread.join(ENDING)) {
                thread.interrupt();
                thread.join(ENDING);
            }
        }
        check();
    }
}
