package turtlelab.features.stage;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;

/**
 * A pool of slots for running scenarios in parallel, since they mostly wait. A scenario gets exclusive use of the most recently released slot, whose lab may be reusable.
 */
final class LabSlotPool {

    private static final LabSlotPool OF_THIS_RUN = new LabSlotPool(SlotConfig.slotCount());
    private static final ThreadLocal<LabSlot> CURRENT = new ThreadLocal<>();

    private final List<LabSlot> all;
    private final Deque<LabSlot> free;

    private LabSlotPool(int count) {
        all = IntStream.range(0, count).mapToObj(SlotConfig::new).map(LabSlot::new).toList();
        free = new ConcurrentLinkedDeque<>(all);
    }

    static LabSlotPool ofThisRun() {
        return OF_THIS_RUN;
    }

    /**
 * Acquires a slot for this thread's scenario. {@link FixedParallelism} ensures that one is free.
 */
    LabSlot acquire() {
        var labSlot = free.pollFirst();
        if (labSlot == null) {
            throw new IllegalStateException(
                    "more scenarios at once than the %d stages".formatted(all.size()));
        }
        CURRENT.set(labSlot);
        return labSlot;
    }

    /**
 * The slot that this thread has acquired.
 */
    LabSlot current() {
        var labSlot = CURRENT.get();
        if (labSlot == null) {
            throw new IllegalStateException("this scenario has entered no stage");
        }
        return labSlot;
    }

    /**
 * Releases the slot for the next scenario.
 */
    void release() {
        var labSlot = CURRENT.get();
        if (labSlot != null) {
            CURRENT.remove();
            free.addFirst(labSlot);
        }
    }

    /** Takes all labs down. */
    void clear() throws InterruptedException {
        for (var labSlot : all) {
            labSlot.clear();
        }
    }
}
