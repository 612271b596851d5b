package turtlelab.node.base.concurrent;

import java.time.Duration;

/**
 * A factory for workers and periodic tasks. It is injected like time and randomness, so that a
 * simulation can run everything on one thread, in a random order of its choice.
 */
public interface WorkerFactory {
    /**
     * Creates a worker for one kind of task.
     *
     * @param capacity the queue capacity; further tasks are rejected
     */
    SerialWorker worker(String name, int capacity);

    /** Runs an action repeatedly, with this delay between runs. */
    PeriodicTask periodic(String name, Duration interval, Runnable action);
}
