package turtlelab.node.consensus.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A single-threaded executor that processes all queued tasks in order as one batch. Only the engine
 * thread submits, and it never blocks: {@link turtlelab.node.consensus.raft.RaftLimits} bounds the
 * outstanding work.
 */
final class BatchExecutor<T> implements AutoCloseable {
    private static final long IDLE_NANOS = 1_000_000_000;

    private final ParkWaitStrategy waitStrategy = new ParkWaitStrategy();
    private final WakingQueue<T> queue = new WakingQueue<>(waitStrategy);
    private final int maxBatch;
    private final Handler<T> handler;
    private final BiConsumer<String, Throwable> failed;
    private final Thread thread;
    private volatile boolean working;
    private volatile boolean stopping;

    /**
     * @param maxBatch the maximum number of tasks per batch
     * @param failed receives the exception that terminated the executor
     */
    BatchExecutor(String name, int maxBatch, Handler<T> handler, BiConsumer<String, Throwable> failed) {
        this.maxBatch = maxBatch;
        this.handler = handler;
        this.failed = failed;
        this.thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
    }

    /** A handler for one batch. */
    interface Handler<T> {
        void run(List<T> batch) throws Exception;
    }

    void start() {
        thread.start();
    }

    void submit(T task) {
        queue.add(task);
    }

    /** Whether all submitted work is done. Stays true until the next submit. */
    boolean isIdle() {
        return queue.isEmpty() && !working; // Order matters: working is set before the drain.
    }

    /** Stops after the submitted work; false on timeout. */
    boolean stop(long millis) throws InterruptedException {
        stopping = true;
        queue.wake();
        thread.join(millis);
        return !thread.isAlive();
    }

    @Override
    public void close() {
        stopping = true;
        queue.wake();
    }

    private void run() {
        var batch = new ArrayList<T>();
        waitStrategy.bindThread();
        try {
            while (!stopping || !queue.isEmpty()) {
                working = true;
                queue.drain(batch, maxBatch);
                if (!batch.isEmpty()) {
                    handler.run(batch);
                    batch.clear();
                }
                working = false;
                queue.await(IDLE_NANOS);
            }
        } catch (Throwable e) {
            stopping = true;
            failed.accept(thread.getName(), e);
        }
    }
}
