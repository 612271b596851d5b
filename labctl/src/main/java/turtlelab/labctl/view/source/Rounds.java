package turtlelab.labctl.view.source;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Source;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Clock;

/**
 * A group of polling threads that are stopped together.
 */
final class Rounds implements AutoCloseable {
    private static final Duration AFTER_TROUBLE = Duration.ofMillis(500);
    private static final Duration ENDING = Duration.ofSeconds(3);

    private final Clock time;
    private final List<Thread> threads = new ArrayList<>();

    /**
 * A task that is run repeatedly.
 */
    interface Round {
        /**
 * Polls once; returns the delay before the next poll.
 */
        Duration look() throws InterruptedException;
    }

    Rounds(Clock time) {
        this.time = time;
    }

    void add(String name, Round round) {
        threads.add(Thread.ofVirtual().name("view-" + name).start(() -> repeat(round)));
    }

    /**
 * Adds a source, which is restarted whenever it returns.
 */
    void add(Source source, Consumer<Event> listener) {
        add(
                "source",
                () -> {
                    source.follow(listener);
                    return AFTER_TROUBLE;
                });
    }

    private void repeat(Round round) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                time.pause(once(round));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration once(Round round) throws InterruptedException {
        try {
            return round.look();
        } catch (LabFailure | UncheckedIOException _) { // the lab changed concurrently
            return AFTER_TROUBLE;
        }
    }

    /**
 * Stops the threads and waits for them.
 */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (var thread : threads) {
                thread.join(ENDING);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        threads.clear();
    }
}
