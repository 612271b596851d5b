package turtlelab.checker.check;

import java.util.HashSet;
import java.util.List;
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
 * The periods in which no fault, step or command of the user was under way, and all nodes ran as voters. Only these owe
 * progress. An external cluster has none, since its faults are unknown.
 */
final class FaultFreePeriods {

    /** Generous, so that a busy machine is not reported as a broken cluster. */
    private static final long MIN_TOLERANCE = TimeUnit.SECONDS.toNanos(10);

    private final Set<Integer> faults = new HashSet<>();
    private final Set<Integer> steps = new HashSet<>();
    private final Set<String> stopped = new HashSet<>();

    /** The end of each period, by its start. */
    private final NavigableMap<Long, Long> periods = new TreeMap<>();

    private final NavigableSet<Long> elections = new TreeSet<>();
    private final HostStalls stalls;
    private List<String> members = List.of();
    private boolean external;
    private boolean hasAllVoters = true;
    private boolean isCommandRunning;
    private boolean open;
    private long tolerance = MIN_TOLERANCE;

    FaultFreePeriods(HostStalls stalls) {
        this.stalls = stalls;
    }

    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.Begin begin -> {
                external = begin.external();
                members = begin.members();
                tolerance = Math.max(MIN_TOLERANCE, begin.recovery());
            }
            case HistoryLine.Injected fault -> faults.add(fault.fault());
            case HistoryLine.Healed fault -> faults.remove(fault.fault());
            case HistoryLine.ProcessState node when node.running() -> stopped.remove(node.member());
            case HistoryLine.ProcessState node -> stopped.add(node.member());
            case HistoryLine.PauseState node when node.paused() -> stopped.add(node.member());
            case HistoryLine.PauseState node -> stopped.remove(node.member());
            case HistoryLine.Membership it ->
                hasAllVoters = it.voters().containsAll(members) && it.absent().isEmpty();
            case HistoryLine.StepBegun step -> steps.add(step.step());
            case HistoryLine.StepEnded step -> steps.remove(step.step());
            case HistoryLine.CommandBegun _ -> isCommandRunning = true;
            case HistoryLine.CommandEnded _ -> isCommandRunning = false;
            case HistoryLine.Leader leader -> elections.add(leader.at());
            default -> {}
        }
        boolean isOperated = isCommandRunning || !steps.isEmpty() || !hasAllVoters;
        boolean faultFree = !external && faults.isEmpty() && stopped.isEmpty() && !isOperated;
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
