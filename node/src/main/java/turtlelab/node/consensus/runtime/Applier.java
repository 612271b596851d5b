package turtlelab.node.consensus.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.engine.ApplyWorker;
import turtlelab.node.consensus.engine.EngineEvent;

/**
 * A dispatcher of committed entries to the state machine. Under load the {@code apply} thread
 * applies them in batches. If the only work is one entry known to be fast, the {@code raft} thread
 * applies it inline, because the hand-off costs more than a put. Order is preserved across both
 * threads.
 *
 * <p>All methods but {@link #stop} are confined to the {@code raft} thread: only it can rely on the
 * executor staying idle.
 */
final class Applier {
    private static final long QUICK_NANOS = LogWriter.QUICK_NANOS;

    private final ApplyWorker work;
    private final StateMachine machine;
    private final TimeSource time;
    private final Consumer<EngineEvent> done;
    private final BatchExecutor<ApplyWorker.Task> executor;
    private final List<ApplyWorker.Task> pending = new ArrayList<>();
    private boolean deferred;
    private volatile long lastNanos = Long.MAX_VALUE;

    /**
     * @param done receives apply results, on either thread
     * @param failed receives the executor's failure
     */
    Applier(
            ApplyWorker work,
            StateMachine machine,
            TimeSource time,
            Consumer<EngineEvent> done,
            int maxBatch,
            BiConsumer<String, Throwable> failed) {
        this.work = work;
        this.machine = machine;
        this.time = time;
        this.done = done;
        this.executor = new BatchExecutor<>("apply", maxBatch, this::run, failed);
    }

    void start() {
        executor.start();
    }

    /** Queues a task until {@link #dispatch}. */
    void accept(ApplyWorker.Task task) {
        pending.add(task);
    }

    /**
     * Runs the queued tasks inline or on the executor. A busy caller first gets one loop iteration
     * for its other work, which is often just acknowledging a write.
     *
     * @param idle whether the caller has nothing else to do
     */
    void dispatch(boolean idle) {
        if (pending.isEmpty()) {
            return;
        }
        var inline = executor.isIdle() && lastNanos < QUICK_NANOS && isQuick();
        if (inline && !idle && !deferred) {
            deferred = true;
            return;
        }
        if (inline && idle) {
            run(pending);
        } else {
            pending.forEach(executor::submit);
        }
        pending.clear();
        deferred = false;
    }

    /** Stops after the submitted work; false on timeout. */
    boolean stop(long millis) throws InterruptedException {
        return executor.stop(millis);
    }

    private boolean isQuick() {
        return pending.size() == 1
                && pending.getFirst() instanceof ApplyWorker.Task.Apply(var entries)
                && entries.size() == 1
                && machine.isQuick(entries.getFirst());
    }

    private void run(List<ApplyWorker.Task> tasks) {
        long from = time.nanos();
        work.run(tasks, done);
        lastNanos = time.nanos() - from;
    }
}
