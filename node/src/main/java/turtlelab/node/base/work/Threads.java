package turtlelab.node.base.work;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A worker factory that uses real threads, each named after its work.
 */
public final class Threads implements Crew {
    public static final Threads REAL = new Threads();

    private Threads() {}

    @Override
    public Worker worker(String name, int mostWaiting) {
        return new OneThread(name, mostWaiting);
    }

    @Override
    public Beat beat(String name, Duration pause, Runnable action) {
        return new Ticker(name, pause, action);
    }

    private static final class OneThread implements Worker {
        private final ThreadPoolExecutor thread;

        OneThread(String name, int mostWaiting) {
            thread =
                    new ThreadPoolExecutor(
                            1,
                            1,
                            0,
                            TimeUnit.SECONDS,
                            new LinkedBlockingQueue<>(mostWaiting),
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
        public void dismiss() {
            thread.shutdown();
        }

        @Override
        public boolean finish(Duration atMost) {
            thread.shutdown();
            try {
                return thread.awaitTermination(atMost.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    private static final class Ticker implements Beat {
        private final Thread thread;
        private volatile boolean closed;

        Ticker(String name, Duration pause, Runnable action) {
            thread =
                    Thread.ofPlatform()
                            .daemon()
                            .name(name)
                            .start(() -> run(pause.toNanos(), action));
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

        private void run(long pause, Runnable action) {
            while (!closed) {
                LockSupport.parkNanos(this, pause);
                action.run();
            }
        }
    }
}
