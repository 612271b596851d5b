package turtlelab.labctl.fault.event;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.common.tls.TlsFileException;
import turtlelab.drivers.exec.LabException;

/**
 * A group of polling threads that are stopped together. They are platform threads, because waking a virtual one also
 * wakes its scheduler's threads, and wakeups are most of an idle view's cost.
 */
public final class PollerGroup implements AutoCloseable {
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final Clock time;
    private final List<Thread> threads = new ArrayList<>();

    /** A task that is run repeatedly. */
    public interface Poller {
        /** Polls once; returns the delay before the next poll. */
        Duration poll() throws InterruptedException;
    }

    /** A task that may block for long. */
    public interface Task {
        void run() throws InterruptedException;
    }

    public PollerGroup(Clock time) {
        this.time = time;
    }

    public void add(String name, Poller poller) {
        threads.add(Thread.ofPlatform().daemon().name("poll-" + name).start(() -> repeat(poller)));
    }

    /**
     * Adds a poller that runs after each signal. It returns how long it can wait without one.
     *
     * @param shortest the least delay between two polls
     */
    public void addOnChange(String name, ChangeSignal changes, Duration shortest, Poller poller) {
        var waiter = new ChangeWaiter(changes, time);
        add(name, () -> {
            waiter.await(shortest, poller.poll());
            return Duration.ZERO;
        });
    }

    /** Adds a task that follows a stream, and is run again whenever it returns. */
    public void addStream(String name, Task task) {
        add(name, () -> {
            task.run();
            return RETRY_DELAY;
        });
    }

    private void repeat(Poller poller) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                time.pause(once(poller));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration once(Poller poller) throws InterruptedException {
        try {
            return poller.poll();
        } catch (LabException | TlsFileException | UncheckedIOException e) {
            DebugLog.trace("a poll failed, perhaps because the lab changed", e);
            return RETRY_DELAY;
        } catch (RuntimeException e) {
            DebugLog.recordFailure("a poll of the lab failed", e);
            return RETRY_DELAY;
        }
    }

    /** Stops the threads and waits for them. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (var thread : threads) {
                thread.join(STOP_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        threads.clear();
    }
}
