package turtlelab.classroom.event;

import java.util.function.Consumer;

/** A source of events about one aspect of a lab. It reconnects by itself. */
public interface LabEventSource {
    /**
     * Publishes the current state and then each change, until interrupted. Runs on its own
     * thread. The listener is thread-safe, never blocks, and drops duplicate states.
     */
    void follow(Consumer<LabEvent> listener) throws InterruptedException;
}
