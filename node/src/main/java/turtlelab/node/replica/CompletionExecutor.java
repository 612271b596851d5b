package turtlelab.node.replica;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import turtlelab.node.base.concurrent.SerialWorker;
import turtlelab.node.base.concurrent.WorkerFactory;

/**
 * An executor that completes futures off the Raft and apply threads, on thread {@code
 * proposal-completion}. Its queue is bounded by the number of pending requests. Small batches run
 * inline, which is cheaper than the hand-off.
 */
final class CompletionExecutor implements AutoCloseable {
    private static final int MAX_INLINE = 4;

    private final SerialWorker thread;

    CompletionExecutor(WorkerFactory workers) {
        thread = workers.worker("proposal-completion", 2 * ReplicaSettings.MAX_PENDING);
    }

    /** Runs a batch of completions. Called on the apply thread. */
    void executeAll(List<Runnable> completions) {
        if (completions.size() <= MAX_INLINE && thread.isIdle()) {
            completions.forEach(Runnable::run);
        } else {
            execute(() -> completions.forEach(Runnable::run));
        }
    }

    /**
     * Runs a completion on the executor's thread, or inline if that rejects it. Any other thread.
     */
    void execute(Runnable completion) {
        try {
            thread.execute(completion);
        } catch (RejectedExecutionException _) {
            completion.run();
        }
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
