package turtlelab.node.consensus.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A single-threaded executor that processes all queued tasks in order as one batch. Only the engine thread submits, and it never blocks: {@link turtlelab.node.consensus.raft.RaftLimits} bounds the outstanding work.
 */
final class Lane<T> implements AutoCloseable {
    private static final long IDLE_NANOS = 1_000_000_000;

    private final Parking parking = new Parking();
    private final WakingQueue<T> queue = new WakingQueue<>(parking);
    private final int mostAtOnce;
    private final Work<T> work;
    private final BiConsumer<String, Throwable> failed;
    private final Thread thread;
    private volatile boolean working;
    private volatile boolean stopping;

    /**
 * 
 * @param mostAtOnce the maximum number of tasks per batch
 * @param failed receives the exception that terminated the executor
 */
    Lane(String name, int mostAtOnce, Work<T> work, BiConsumer<String, Throwable> failed) {
        this.mostAtOnce = mostAtOnce;
        this.work = work;
        this.failed = failed;
        this.thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
    }

    /**
 * A handler for one batch.
 */
    interface Work<T> {
        void run(List<T> batch) throws Exception;
    }

    void start() {
        thread.start();
    }

    void submit(T task) {
        queue.add(task);
    }

    /**
 * Whether all submitted work is done. Stays true until the next submit.
 */
    boolean isIdle() {
        return queue.isEmpty()
                && !working; // Order matters: working is set before the drain.
    }

    /**
 * Stops after the submitted work; false on timeout.
 */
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
        parking.own();
        try {
            while (!stopping || !queue.isEmpty()) {
                working = true;
                queue.drain(batch, mostAtOnce);
                if (!batch.isEmpty()) {
                    work.run(batch);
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
