package turtlelab.node.base.concurrent;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A worker factory that uses real threads, each named after its work. */
public final class ThreadWorkerFactory implements WorkerFactory {
    public static final ThreadWorkerFactory INSTANCE = new ThreadWorkerFactory();

    private ThreadWorkerFactory() {}

    @Override
    public SerialWorker worker(String name, int capacity) {
        return new ThreadWorker(name, capacity);
    }

    @Override
    public PeriodicTask periodic(String name, Duration interval, Runnable action) {
        return new PeriodicThread(name, interval, action);
    }

    private static final class ThreadWorker implements SerialWorker {
        private final ThreadPoolExecutor thread;

        ThreadWorker(String name, int capacity) {
            thread = new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(capacity),
                    Thread.ofPlatform().daemon().name(name).factory());
        }

        @Override
        public void execute(Runnable task) {
            thread.execute(task);
        }

        @Override
        public boolean isIdle() {
            return thread.getQueue().isEmpty();
        }

        @Override
        public void shutdown() {
            thread.shutdown();
        }

        @Override
        public boolean shutdownAndWait(Duration timeout) {
            thread.shutdown();
            try {
                return thread.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    private static final class PeriodicThread implements PeriodicTask {
        private final Thread thread;
        private volatile boolean closed;

        PeriodicThread(String name, Duration interval, Runnable action) {
            thread = Thread.ofPlatform().daemon().name(name).start(() -> run(interval.toNanos(), action));
        }

        @Override
        public void wake() {
            LockSupport.unpark(thread);
        }

        @Override
        public void close() {
            closed = true;
            wake();
        }

        private void run(long interval, Runnable action) {
            while (!closed) {
                LockSupport.parkNanos(this, interval);
                action.run();
            }
        }
    }
}
