package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.RunImpact;
import turtlelab.checker.result.RunTimeline.Interval;
import turtlelab.common.quorum.Voters;

/**
 * A tracker of how many voters were working at each moment. A voter is not working while its process is stopped or
 * paused, or while it fails requests that others serve. An election alone takes no voter away.
 */
final class ToleranceTracker {
    private final NavigableMap<Long, HistoryLine.Membership> memberships = new TreeMap<>();
    private final Map<String, Long> downSince = new HashMap<>();
    private final List<Interval> downtimes = new ArrayList<>();
    private final List<Interval> failures = new ArrayList<>();
    private final Map<String, TimeSlots> servedBy = new HashMap<>();
    private final TimeSlots served = new TimeSlots();

    void accept(HistoryLine line) {
        switch (line) {
            case HistoryLine.Membership it -> memberships.put(memberships.isEmpty() ? 0 : it.at(), it);
            case HistoryLine.ProcessState it -> change(it.member(), it.at(), it.running());
            case HistoryLine.PauseState it -> change(it.member(), it.at(), !it.paused());
            case HistoryLine.Operation it -> count(it);
            default -> {}
        }
    }

    private void change(String member, long at, boolean runs) {
        if (!runs) {
            downSince.putIfAbsent(member, at);
        } else if (downSince.containsKey(member)) {
            downtimes.add(new Interval(member, Objects.requireNonNull(downSince.remove(member)), at));
        }
    }

    /** Requests with a lease also fail for its sake, and a serializable read needs no quorum. */
    private void count(HistoryLine.Operation operation) {
        var request = operation.request();
        if (!request.accessesKeys() || request.lease() != 0 || request.verb() == OpRequest.Type.SERIALIZABLE) {
            return;
        }
        if (operation.reply().served()) {
            served.mark(operation.until());
            slotsOf(operation.member(), servedBy).mark(operation.until());
        } else {
            failures.add(new Interval(operation.member(), operation.at(), operation.until()));
        }
    }

    /** The members that were listed at first, and are no voters at the end. */
    Set<String> findDeparted(List<String> members) {
        var departed = new HashSet<>(memberships.isEmpty() ? List.<String>of() : members);
        Optional.ofNullable(memberships.lastEntry())
                .ifPresent(it -> it.getValue().voters().forEach(departed::remove));
        return departed;
    }

    /** The first period with the lowest tolerance, up to this time. */
    Optional<RunImpact.Tolerance> findLowest(long end, StepIndex steps) {
        if (memberships.isEmpty()) {
            return Optional.empty();
        }
        var down = findDown(end);
        var lowest = measure(0, down);
        for (long at = TimeSlots.SLOT_NANOS; at < end; at += TimeSlots.SLOT_NANOS) {
            var now = measure(at, down);
            if (now.failures() < lowest.failures()) {
                lowest = now;
            } else if (now.failures() == lowest.failures() && lowest.to() == at) {
                lowest = new RunImpact.Tolerance(lowest.working(), lowest.voters(), lowest.from(), now.to(), List.of());
            }
        }
        var causes = lowest.from() == 0 ? List.<String>of() : steps.findCauses(lowest.from(), lowest.from());
        return Optional.of(
                new RunImpact.Tolerance(lowest.working(), lowest.voters(), lowest.from(), lowest.to(), causes));
    }

    /** A served request outweighs a late observation: its member was working, and so was a quorum. */
    private RunImpact.Tolerance measure(long at, Map<String, TimeSlots> down) {
        var membership = Objects.requireNonNull(memberships.floorEntry(at)).getValue();
        int voters = membership.voters().size();
        int working = (int) membership.voters().stream()
                .filter(it -> !membership.absent().contains(it))
                .filter(it ->
                        !slotsOf(it, down).has(at) || slotsOf(it, servedBy).has(at))
                .count();
        return new RunImpact.Tolerance(
                Math.max(working, served.has(at) ? Voters.quorum(voters) : 0),
                voters,
                at,
                at + TimeSlots.SLOT_NANOS,
                List.of());
    }

    private Map<String, TimeSlots> findDown(long end) {
        var down = new HashMap<String, TimeSlots>();
        var all = new ArrayList<>(downtimes);
        downSince.forEach((member, since) -> all.add(new Interval(member, since, end)));
        for (var it : all) {
            long back = slotsOf(it.name(), servedBy).nextAfter(it.from());
            slotsOf(it.name(), down).markAll(it.from(), Math.min(it.to(), back));
        }
        for (var it : failures) {
            boolean othersServe = served.allIn(it.from(), it.to());
            if (othersServe && slotsOf(it.name(), servedBy).nextAfter(it.from()) > it.to()) {
                slotsOf(it.name(), down).markAll(it.from(), it.to());
            }
        }
        return down;
    }

    private static TimeSlots slotsOf(String member, Map<String, TimeSlots> all) {
        return all.computeIfAbsent(member, _ -> new TimeSlots());
    }
}
