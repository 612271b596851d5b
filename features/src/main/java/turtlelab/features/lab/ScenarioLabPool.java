package turtlelab.features.lab;

import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A pool with one holder for each scenario that runs at the same time. A scenario gets the most
 * recently released holder, whose lab may be reusable.
 */
public final class ScenarioLabPool {

    private static final ThreadLocal<ScenarioLabHolder> CURRENT = new ThreadLocal<>();
    private static final Deque<ScenarioLabHolder> FREE = new ConcurrentLinkedDeque<>();

    private ScenarioLabPool() {}

    /** Acquires a holder for this thread's scenario. */
    public static ScenarioLabHolder acquire() {
        var holder = Objects.requireNonNullElseGet(FREE.pollFirst(), ScenarioLabHolder::new);
        holder.beginScenario();
        CURRENT.set(holder);
        return holder;
    }

    static ScenarioLabHolder current() {
        return Objects.requireNonNull(CURRENT.get(), "this thread runs no scenario");
    }

    /** Ends this thread's scenario, and releases its holder. */
    public static void release() throws InterruptedException {
        var holder = current();
        try {
            holder.endScenario();
        } finally {
            CURRENT.remove();
            FREE.addFirst(holder);
        }
    }

    /** Removes all labs; no scenario may be running. */
    public static void clear() throws InterruptedException {
        for (var holder : FREE) {
            holder.clear();
        }
    }
}
