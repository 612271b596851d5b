package turtlelab.node.consensus.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.SlowWarning;
import turtlelab.node.consensus.engine.EngineEvent;
import turtlelab.node.consensus.engine.LogWorker;
import turtlelab.node.consensus.raft.log.DiskTask;

/**
 * A dispatcher of WAL writes. Under load the {@code wal} thread syncs one batch while the next
 * accumulates. If the only work is a single write, the {@code raft} thread does it inline, because
 * the hand-off costs about as much as a fast sync. After a slow sync, writes always go to {@code
 * wal}, so that heartbeats are not delayed.
 *
 * <p>All methods but {@link #stop} are confined to the {@code raft} thread.
 */
final class LogWriter {
    /** The limit for inline work on the raft thread: a hundredth of etcd's heartbeat interval. */
    static final long QUICK_NANOS = 1_000_000;

    /** The threshold of etcd's warning. */
    private static final Duration SLOW_SYNC = Duration.ofSeconds(1);

    private final LogWorker work;
    private final TimeSource time;
    private final SlowWarning slowSync;
    private final Consumer<EngineEvent> done;
    private final BatchExecutor<LogWorker.Task> executor;
    private final List<LogWorker.Task> pending = new ArrayList<>();
    private volatile long lastNanos = Long.MAX_VALUE;

    /**
     * @param done receives completion events, on either thread
     * @param failed receives the executor's failure
     */
    LogWriter(
            LogWorker work,
            TimeSource time,
            Consumer<EngineEvent> done,
            int maxBatch,
            BiConsumer<String, Throwable> failed) {
        this.work = work;
        this.time = time;
        this.slowSync = new SlowWarning(LogWriter.class, time, "slow fdatasync");
        this.done = done;
        this.executor = new BatchExecutor<>("wal", maxBatch, this::run, failed);
    }

    void start() {
        executor.start();
    }

    /** Queues a task until {@link #dispatch}. */
    void accept(LogWorker.Task task) {
        pending.add(task);
    }

    /**
     * Runs the queued tasks inline or on the executor.
     *
     * @param idle whether the caller has nothing else to do
     * @throws IOException if an inline write fails, which is fatal
     */
    void dispatch(boolean idle) throws IOException {
        if (pending.isEmpty()) {
            return;
        }
        if (idle && isOneWrite() && lastNanos < QUICK_NANOS && executor.isIdle()) {
            run(pending);
        } else {
            pending.forEach(executor::submit);
        }
        pending.clear();
    }

    /** Stops after the submitted work; false on timeout. */
    boolean stop(long millis) throws InterruptedException {
        return executor.stop(millis);
    }

    private boolean isOneWrite() {
        return pending.size() == 1 && pending.getFirst() instanceof LogWorker.Task.Persist(DiskTask.Write _);
    }

    private void run(List<LogWorker.Task> tasks) throws IOException {
        long from = time.nanos();
        work.run(tasks, done);
        long took = time.nanos() - from;
        lastNanos = took;
        if (took > SLOW_SYNC.toNanos()) {
            slowSync.report(() -> "writing the WAL " + SlowWarning.describe(took, SLOW_SYNC));
        }
    }
}
