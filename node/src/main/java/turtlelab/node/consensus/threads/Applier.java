package turtlelab.node.consensus.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import turtlelab.node.base.Time;
import turtlelab.node.consensus.StateMachine;
import turtlelab.node.consensus.engine.ApplyWork;
import turtlelab.node.consensus.engine.Event;

/**
 * A dispatcher of committed entries to the state machine. Under load the {@code apply} thread applies them in batches. If the only work is one entry known to be fast, the {@code raft} thread applies it inline, because the hand-off costs more than a put. Order is preserved across both threads. <p>All methods but {@link #stop} are confined to the {@code raft} thread: only it can rely on the executor staying idle.
 */
final class Applier {
    private static final long QUICK_NANOS = LogWriter.QUICK_NANOS;

    private final ApplyWork work;
    private final StateMachine machine;
    private final Time time;
    private final Consumer<Event> done;
    private final Lane<ApplyWork.Task> lane;
    private final List<ApplyWork.Task> gathered = new ArrayList<>();
    private boolean held;
    private volatile long lastNanos = Long.MAX_VALUE;

    /**
 * 
 * @param done receives apply results, on either thread
 * @param failed receives the executor's failure
 */
    Applier(
            ApplyWork work,
            StateMachine machine,
            Time time,
            Consumer<Event> done,
            int mostAtOnce,
            BiConsumer<String, Throwable> failed) {
        this.work = work;
        this.machine = machine;
        this.time = time;
        this.done = done;
        this.lane = new Lane<>("apply", mostAtOnce, this::run, failed);
    }

    void start() {
        lane.start();
    }

    /**
 * Queues a task until {@link #dispatch}.
 */
    void accept(ApplyWork.Task task) {
        gathered.add(task);
    }

    /**
 * Runs the queued tasks inline or on the executor. A busy caller first gets one loop iteration for its other work, which is often just acknowledging a write.
 * @param quiet whether the caller has nothing else to do
 */
    void dispatch(boolean quiet) {
        if (gathered.isEmpty()) {
            return;
        }
        var here = lane.isIdle() && lastNanos < QUICK_NANOS && isQuick();
        if (here && !quiet && !held) {
            held = true;
            return;
        }
        if (here && quiet) {
            run(gathered);
        } else {
            gathered.forEach(lane::submit);
        }
        gathered.clear();
        held = false;
    }

    /**
 * Stops after the submitted work; false on timeout.
 */
    boolean stop(long millis) throws InterruptedException {
        return lane.stop(millis);
    }

    private boolean isQuick() {
        return gathered.size() == 1
                && gathered.getFirst() instanceof ApplyWork.Task.Apply(var entries)
                && entries.size() == 1
                && machine.isQuick(entries.getFirst());
    }

    private void run(List<ApplyWork.Task> tasks) {
        long from = time.nanos();
        work.run(tasks, done);
        lastNanos = time.nanos() - from;
    }
}
