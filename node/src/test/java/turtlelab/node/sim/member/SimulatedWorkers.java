package turtlelab.node.sim.member;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import turtlelab.node.base.concurrent.PeriodicTask;
import turtlelab.node.base.concurrent.WorkerFactory;
import turtlelab.node.sim.SimulatedWorker.Delayer;
import turtlelab.node.sim.check.VirtualScheduler;

/** A worker factory on the simulation's only thread; each task runs after a random delay. */
final class SimulatedWorkers implements WorkerFactory {
    private static final long MAX_DELAY = 3 * VirtualScheduler.MILLI;

    private final Delayer delayer;
    private final RandomGenerator random;
    private boolean inline;

    SimulatedWorkers(Delayer delayer, RandomGenerator random) {
        this.delayer = delayer;
        this.random = random;
    }

    /** Runs an action whose tasks execute inline. */
    <T> T inline(Supplier<T> what) {
        inline = true;
        try {
            return what.get();
        } finally {
            inline = false;
        }
    }

    @Override
    public turtlelab.node.base.concurrent.SerialWorker worker(String name, int maxQueued) {
        return new QueueWorker(maxQueued);
    }

    @Override
    public PeriodicTask periodic(String name, Duration pause, Runnable action) {
        return new RepeatingTask(pause.toNanos(), action);
    }

    private long randomDelay() {
        return random.nextLong(MAX_DELAY) + 1;
    }

    private final class QueueWorker implements turtlelab.node.base.concurrent.SerialWorker {
        private final Deque<Runnable> waiting = new ArrayDeque<>();
        private final int maxQueued;
        private boolean dismissed;

        QueueWorker(int maxQueued) {
            this.maxQueued = maxQueued;
        }

        @Override
        public void execute(Runnable task) {
            if (dismissed || waiting.size() > maxQueued) {
                throw new RejectedExecutionException();
            }
            if (inline) {
                task.run();
                return;
            }
            waiting.add(task);
            if (waiting.size() == 1) {
                delayer.after(randomDelay(), this::work);
            }
        }

        @Override
        public boolean isIdle() {
            return waiting.isEmpty();
        }

        @Override
        public void shutdown() {
            dismissed = true;
        }

        @Override
        public boolean shutdownAndWait(Duration atMost) {
            dismissed = true;
            while (!waiting.isEmpty()) {
                waiting.remove().run();
            }
            return true;
        }

        private void work() {
            if (waiting.isEmpty()) {
                return;
            }
            try {
                waiting.element().run();
            } finally {
                waiting.poll();
                if (!waiting.isEmpty()) {
                    delayer.after(randomDelay(), this::work);
                }
            }
        }
    }

    private final class RepeatingTask implements PeriodicTask {
        private final long pause;
        private final Runnable action;
        private boolean closed;

        RepeatingTask(long pause, Runnable action) {
            this.pause = pause;
            this.action = action;
            delayer.after(pause, this::again);
        }

        @Override
        public void wake() {
            delayer.after(1, this::once);
        }

        @Override
        public void close() {
            closed = true;
        }

        private void once() {
            if (!closed) {
                action.run();
            }
        }

        private void again() {
            if (!closed) {
                delayer.after(pause, this::again);
                action.run();
            }
        }
    }
}
