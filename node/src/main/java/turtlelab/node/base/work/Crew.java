package turtlelab.node.base.work;

import java.time.Duration;

/**
 * A factory for workers and periodic tasks. It is injected like time and randomness, so that a simulation can run everything on one thread, in a random order of its choice.
 */
public interface Crew {
    /**
 * Creates a worker for one kind of task.
 * @param mostWaiting the queue capacity; further tasks are rejected
 */
    Worker worker(String name, int mostWaiting);

    /**
 * Runs an action repeatedly, with this delay between runs.
 */
    Beat beat(String name, Duration pause, Runnable action);
}
