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

/** Threads that look again and again, and end together. */
final class Rounds implements AutoCloseable {
    private static final Duration AFTER_TROUBLE = Duration.ofMillis(500);
    private static final Duration ENDING = Duration.ofSeconds(3);

    private final Clock time;
    private final List<Thread> threads = new ArrayList<>();

    /** One look. */
    interface Round {
        /** Returns how long to rest before the next. */
        Duration look() throws InterruptedException;
    }

    Rounds(Clock time) {
        this.time = time;
    }

    void add(String name, Round round) {
        threads.add(Thread.ofVirtual().name("view-" + name).start(() -> repeat(round)));
    }

    /** A source that ends is begun again. */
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
        } catch (LabFailure | UncheckedIOException _) { // the lab changes under our eyes
            return AFTER_TROUBLE;
        }
    }

    /** Returns when they tell no more. */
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
