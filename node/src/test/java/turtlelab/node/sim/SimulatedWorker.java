package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** A simulated thread that takes all queued tasks and completes them together after a delay. */
public final class SimulatedWorker<T> {
    private final Consumer<Runnable> later;
    private final Consumer<List<T>> work;
    private List<T> waiting = new ArrayList<>();
    private List<T> inProgress = List.of();

    /**
     * @param delayer runs an action after the duration of a batch, if the node is still up
     */
    SimulatedWorker(Delayer delayer, LongSupplier nanos, Consumer<List<T>> work) {
        this.later = action -> delayer.after(nanos.getAsLong(), action);
        this.work = work;
    }

    void add(T task) {
        waiting.add(task);
        if (inProgress.isEmpty()) {
            begin();
        }
    }

    /** The tasks that a power loss would leave half done. */
    List<T> inProgress() {
        return inProgress;
    }

    /** Stops the worker and returns its unfinished tasks. */
    List<T> shutdownNow() {
        var left = new ArrayList<>(inProgress);
        left.addAll(waiting);
        inProgress = List.of();
        waiting = new ArrayList<>();
        return left;
    }

    private void begin() {
        inProgress = waiting;
        waiting = new ArrayList<>();
        later.accept(this::finish);
    }

    private void finish() {
        var done = inProgress;
        inProgress = List.of();
        work.accept(done);
        if (inProgress.isEmpty() && !waiting.isEmpty()) {
            begin();
        }
    }

    /** A node's scheduler of delayed actions. */
    public interface Delayer {
        void after(long nanos, Runnable action);
    }
}
