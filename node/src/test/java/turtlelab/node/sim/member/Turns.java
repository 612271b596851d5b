package turtlelab.node.sim.member;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import turtlelab.node.base.work.Beat;
import turtlelab.node.base.work.Crew;
import turtlelab.node.sim.Worker.Later;
import turtlelab.node.sim.check.Scheduler;

/**
 * A worker factory on the simulation's only thread; each task runs after a random delay.
 */
final class Turns implements Crew {
    private static final long LONGEST = 3 * Scheduler.MILLI;

    private final Later later;
    private final RandomGenerator chance;
    private boolean atOnce;

    Turns(Later later, RandomGenerator chance) {
        this.later = later;
        this.chance = chance;
    }

    /**
 * Runs an action whose tasks execute inline.
 */
    <T> T atOnce(Supplier<T> what) {
        atOnce = true;
        try {
            return what.get();
        } finally {
            atOnce = false;
        }
    }

    @Override
    public turtlelab.node.base.work.Worker worker(String name, int mostWaiting) {
        return new OneOfThem(mostWaiting);
    }

    @Override
    public Beat beat(String name, Duration pause, Runnable action) {
        return new Repeated(pause.toNanos(), action);
    }

    private long aWhile() {
        return chance.nextLong(LONGEST) + 1;
    }

    private final class OneOfThem implements turtlelab.node.base.work.Worker {
        private final Deque<Runnable> waiting = new ArrayDeque<>();
        private final int mostWaiting;
        private boolean dismissed;

        OneOfThem(int mostWaiting) {
            this.mostWaiting = mostWaiting;
        }

        @Override
        public void execute(Runnable task) {
            if (dismissed || waiting.size() > mostWaiting) {
                throw new RejectedExecutionException();
            }
            if (atOnce) {
                task.run();
                return;
            }
            waiting.add(task);
            if (waiting.size() == 1) {
                later.after(aWhile(), this::work);
            }
        }

        @Override
        public boolean isIdle() {
            return waiting.isEmpty();
        }

        @Override
        public void dismiss() {
            dismissed = true;
        }

        @Override
        public boolean finish(Duration atMost) {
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
                    later.after(aWhile(), this::work);
                }
            }
        }
    }

    private final class Repeated implements Beat {
        private final long pause;
        private final Runnable action;
        private boolean closed;

        Repeated(long pause, Runnable action) {
            this.pause = pause;
            this.action = action;
            later.after(pause, this::again);
        }

        @Override
        public void wake() {
            later.after(1, this::once);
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
                later.after(pause, this::again);
                action.run();
            }
        }
    }
}
