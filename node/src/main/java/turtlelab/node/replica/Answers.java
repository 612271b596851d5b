package turtlelab.node.replica;

import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import turtlelab.node.base.work.Crew;
import turtlelab.node.base.work.Worker;

/**
 * An executor that completes futures off the Raft and apply threads, on thread {@code proposal-completion}. Its queue is bounded by the number of pending requests. Small batches run inline, which is cheaper than the hand-off.
 */
final class Answers implements AutoCloseable {
    private static final int FEW = 4;

    private final Worker thread;

    Answers(Crew crew) {
        thread = crew.worker("proposal-completion", 2 * ReplicaSettings.MAX_PENDING);
    }

    /**
 * Runs a batch of completions. Called on the apply thread.
 */
    void giveAll(List<Runnable> answers) {
        if (answers.size() <= FEW && thread.isIdle()) {
            answers.forEach(Runnable::run);
        } else {
            give(() -> answers.forEach(Runnable::run));
        }
    }

    /**
 * Runs a completion on the executor's thread, or inline if that rejects it. Any other thread.
 */
    void give(Runnable answer) {
        try {
            thread.execute(answer);
        } catch (RejectedExecutionException _) {
            answer.run();
        }
    }

    @Override
    public void close() {
        thread.dismiss();
    }
}
