package turtlelab.labctl.teach.view.source;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEventSource;
import turtlelab.common.base.Clock;
import turtlelab.common.base.DebugLog;
import turtlelab.drivers.exec.LabException;

/** A group of polling threads that are stopped together. */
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
        threads.add(Thread.ofVirtual().name("view-" + name).start(() -> repeat(poller)));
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
