package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** An executor that runs tasks one at a time and never interrupts them. */
public interface SerialWorker extends Executor {
    /**
     * Queues a task.
     *
     * @throws RejectedExecutionException when the queue is full, or after shutdown
     */
    @Override
    void execute(Runnable task);

    /** Whether the queue is empty. */
    boolean isIdle();

    /** Rejects new tasks. Queued tasks still run, but the caller does not wait for them. */
    void shutdown();

    /**
     * Rejects new tasks, and waits until all queued ones are done.
     *
     * @return false on timeout
     */
    boolean shutdownAndWait(Duration timeout);
}
