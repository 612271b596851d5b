package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import turtlelab.checker.result.RunTimeline.Interval;

/** A set of moments in a run, to a tenth of a second. */
final class TimeSlots {

    static final long SLOT_NANOS = 100_000_000;

    private final BitSet slots = new BitSet();

    void mark(long at) {
        slots.set(slot(at));
    }

    void markAll(long from, long to) {
        slots.set(slot(from), Math.max(slot(from), slot(to)) + 1);
    }

    boolean has(long at) {
        return slots.get(slot(at));
    }

    boolean allIn(long from, long to) {
        return slots.nextClearBit(slot(from)) > slot(to);
    }

    /** The start of the first marked moment after that of this time. */
    long nextAfter(long at) {
        int next = slots.nextSetBit(slot(at) + 1);
        return next < 0 ? Long.MAX_VALUE : next * SLOT_NANOS;
    }

    boolean anyIn(long from, long to) {
        int next = slots.nextSetBit(slot(from));
        return next >= 0 && next <= slot(to);
    }

    /** The marked intervals. */
    List<Interval> runs(String name) {
        return runs(slots, name);
    }

    /** The unmarked intervals up to this time. */
    List<Interval> gaps(String name, long end) {
        var unmarked = new BitSet();
        unmarked.set(0, slot(end) + 1);
        unmarked.andNot(slots);
        return runs(unmarked, name);
    }

    private static List<Interval> runs(BitSet bits, String name) {
        var intervals = new ArrayList<Interval>();
        for (int from = bits.nextSetBit(0); from >= 0; ) {
            int to = bits.nextClearBit(from);
            intervals.add(new Interval(name, from * SLOT_NANOS, to * SLOT_NANOS));
            from = bits.nextSetBit(to);
        }
        return intervals;
    }

    private static int slot(long at) {
        return Math.clamp(at / SLOT_NANOS, 0, 1 << 24);
    }
}
