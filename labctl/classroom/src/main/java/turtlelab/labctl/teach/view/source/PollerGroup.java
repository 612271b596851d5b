package turtlelab.labctl.teach.view.source;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.drivers.exec.LabException;

/**
 * A group of polling threads that are stopped together. They are platform threads, because waking a virtual one also
 * wakes its scheduler's threads, and wakeups are most of an idle view's cost.
 */
final class PollerGroup implements AutoCloseable {
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final Clock time;
    private final List<Thread> threads = new ArrayList<>();

    /** A task that is run repeatedly. */
    interface Poller {
        /** Polls once; returns the delay before the next poll. */
        Duration poll() throws InterruptedException;
    }

    PollerGroup(Clock time) {
        this.time = time;
    }

    void add(String name, Poller poller) {
        threads.add(Thread.ofPlatform().daemon().name("view-" + name).start(() -> repeat(poller)));
    }

    /**
     * Adds a poller that runs after each signal. It returns how long it can wait without one.
     *
     * @param shortest the least delay between two polls
     */
    void addOnChange(String name, ChangeSignal changes, Duration shortest, Poller poller) {
        var waiter = new ChangeWaiter(changes, time);
        add(name, () -> {
            waiter.await(shortest, poller.poll());
            return Duration.ZERO;
        });
    }

    /** Adds a source, which is restarted whenever it returns. */
    void add(LabEventSource source, Consumer<LabEvent> listener) {
        add("source", () -> {
            source.follow(listener);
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
        } catch (LabException | UncheckedIOException e) {
            DebugLog.trace("a poll failed, perhaps because the lab changed", e);
            return RETRY_DELAY;
        } catch (RuntimeException e) {
            DebugLog.recordFailure("a poll of the view failed", e);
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
