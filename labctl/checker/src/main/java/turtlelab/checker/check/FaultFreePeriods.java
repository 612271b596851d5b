package turtlelab.checker.check;

import java.util.HashSet;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import turtlelab.checker.history.HistoryLine;

/**
 * The periods in which no fault was active and all nodes ran. Only these owe progress. An external
 * cluster has none, since its faults are unknown.
 */
final class FaultFreePeriods {

    /** Generous, so that a busy machine is not reported as a broken cluster. */
    private static final long MIN_TOLERANCE = TimeUnit.SECONDS.toNanos(10);

    private final Set<Integer> faults = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();

    /** The end of each period, by its start. */
    private final NavigableMap<Long, Long> periods = new TreeMap<>();

    private final NavigableSet<Long> elections = new TreeSet<>();
    private final HostStalls stalls;
    private boolean external;
    private boolean open;
    private long tolerance = MIN_TOLERANCE;

    FaultFreePeriods(HostStalls stalls) {
        this.stalls = stalls;
    }

    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.Begin begin -> {
                external = begin.external();
                tolerance = Math.max(MIN_TOLERANCE, begin.recovery());
            }
            case HistoryLine.Injected fault -> faults.add(fault.fault());
            case HistoryLine.Healed fault -> faults.remove(fault.fault());
            case HistoryLine.ProcessState node when node.running() -> stopped.remove(node.member());
            case HistoryLine.ProcessState node -> stopped.add(node.member());
            case HistoryLine.Leader leader -> elections.add(leader.at());
            default -> {}
        }
        boolean faultFree = !external && faults.isEmpty() && stopped.isEmpty();
        if (faultFree && !open) {
            periods.put(line.at(), Long.MAX_VALUE);
        } else if (open && !faultFree) {
            periods.put(periods.lastKey(), line.at());
        }
        open = faultFree;
    }

    /** How long a cluster without faults may make no progress. */
    long tolerance() {
        return tolerance;
    }

    /** The start of the period that contains this whole interval. A stall begins a new one. */
    OptionalLong containing(long from, long to) {
        var period = periods.floorEntry(from);
        long resumed = stalls.lastEnd(to);
        if (period == null || to > period.getValue() || resumed > from) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Math.max(period.getKey(), resumed));
    }

    /** The length of the longest fault-free part of an interval that has one known leader. */
    long longestUnderOneLeader(long from, long to) {
        long longest = 0;
        for (long start = from; start < to; ) {
            var period = periods.floorEntry(start);
            long next = Math.min(to, Math.min(after(elections, start), after(periods.navigableKeySet(), start)));
            if (period != null && elections.floor(start) != null) {
                longest = Math.max(longest, stalls.runningTime(start, Math.min(next, period.getValue())));
            }
            start = next;
        }
        return longest;
    }

    private static long after(NavigableSet<Long> times, long time) {
        return Objects.requireNonNullElse(times.higher(time), Long.MAX_VALUE);
    }
}
