package turtlelab.node.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A simulated thread that takes all queued tasks and completes them together after a delay.
 */
public final class Worker<T> {
    private final Consumer<Runnable> later;
    private final Consumer<List<T>> work;
    private List<T> waiting = new ArrayList<>();
    private List<T> underWay = List.of();

    /**
 * 
 * @param later runs an action after the duration of a batch, if the node is still up
 */
    Worker(Later later, LongSupplier nanos, Consumer<List<T>> work) {
        this.later = action -> later.after(nanos.getAsLong(), action);
        this.work = work;
    }

    void add(T task) {
        waiting.add(task);
        if (underWay.isEmpty()) {
            begin();
        }
    }

    /**
 * The tasks that a power loss would leave half done.
 */
    List<T> underWay() {
        return underWay;
    }

    /**
 * Stops the worker and returns its unfinished tasks.
 */
    List<T> dismiss() {
        var left = new ArrayList<>(underWay);
        left.addAll(waiting);
        underWay = List.of();
        waiting = new ArrayList<>();
        return left;
    }

    private void begin() {
        underWay = waiting;
        waiting = new ArrayList<>();
        later.accept(this::finish);
    }

    private void finish() {
        var done = underWay;
        underWay = List.of();
        work.accept(done);
        if (underWay.isEmpty() && !waiting.isEmpty()) {
            begin();
        }
    }

    /**
 * A node's scheduler of delayed actions.
 */
    public interface Later {
        void after(long nanos, Runnable action);
    }
}
