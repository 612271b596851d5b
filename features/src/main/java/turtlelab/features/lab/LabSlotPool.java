package turtlelab.features.lab;

import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * A pool with one slot for each scenario that runs at the same time. A scenario gets the most
 * recently released slot, whose lab may be reusable.
 */
public final class LabSlotPool {

    private static final ThreadLocal<LabSlot> CURRENT = new ThreadLocal<>();
    private static final Deque<LabSlot> FREE = new ConcurrentLinkedDeque<>();

    private LabSlotPool() {}

    /** Acquires a slot for this thread's scenario. */
    public static LabSlot acquire() {
        var slot = Objects.requireNonNullElseGet(FREE.pollFirst(), LabSlot::new);
        CURRENT.set(slot);
        return slot;
    }

    static LabSlot current() {
        return Objects.requireNonNull(CURRENT.get(), "this thread runs no scenario");
    }

    /** Ends this thread's scenario, and releases its slot. */
    public static void release() throws InterruptedException {
        var slot = current();
        try {
            slot.endScenario();
        } finally {
            CURRENT.remove();
            FREE.addFirst(slot);
        }
    }

    /** Removes all labs; no scenario may be running. */
    public static void clear() throws InterruptedException {
        for (var slot : FREE) {
            slot.clear();
        }
    }
}
