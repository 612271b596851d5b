package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A check that a process has received or read again every change of the keys that it watches, from the first fault on.
 *
 * @param until the time of the last change that it must have
 */
public record CatchUpCheck(Timeline timeline, String process, Duration until) {
    /** A change that was seen just before the first fault may not have reached the process before it. */
    private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

    /**
     * Why the check does not hold.
     *
     * @param isFinal false if the process can still catch up
     */
    public record Problem(String text, boolean isFinal) {}

    public Optional<Problem> findProblem() {
        var faults = timeline.faults();
        if (faults.isEmpty()) {
            return reject("the scenario has had no outage or fault, so there is nothing to catch up with");
        }
        var history = timeline.clients();
        var since = faults.getFirst().from().minus(IN_FLIGHT);
        if (history.isEncrypted()) {
            return reject("TLS hides its requests: check what it prints, or use a lab without TLS");
        }
        if (!history.hasAllChangesSince(since)) {
            return reject("not all changes of keys since the first fault are recorded");
        }
        var traffic = ProcessTraffic.of(timeline, process, timeline.now(), until);
        var ranges = traffic.watchedRanges();
        if (ranges.isEmpty() && traffic.run().end().isEmpty()) {
            return Optional.of(new Problem("it has opened no v3 watch" + describeGaps(since), false));
        }
        var deliveries = new DeliveryIndex(traffic.calls());
        boolean isTested = false;
        for (var range : ranges) {
            var due = findDue(range, traffic, since);
            var missed = deliveries.findMissed(due);
            if (!missed.isEmpty()) {
                var text = "it has not received or read " + DeliveryIndex.describe(missed, range.keys());
                return Optional.of(new Problem(
                        text + describeGaps(since), traffic.run().end().isPresent()));
            }
            isTested |= due.stream().anyMatch(it -> isDuringFault(it, faults));
        }
        return isTested ? Optional.empty() : reject(describeNoChange(ranges));
    }

    private List<KeyChange> findDue(WatchedRange range, ProcessTraffic traffic, Duration since) {
        var closedAt = range.closedAt();
        if (closedAt.isPresent() && range.isLockKey(traffic.changes())) {
            return List.of();
        }
        // A watch that the process gives up during a fault stays its duty.
        var end = closedAt.filter(at -> timeline.faults().stream()
                .noneMatch(it -> it.overlaps(at, at) && !range.wasOpenedBetween(it.from(), at)));
        return range.select(traffic.changes()).stream()
                .filter(it -> it.at().compareTo(since) >= 0)
                .filter(it -> end.isEmpty() || it.at().compareTo(end.get()) < 0)
                .toList();
    }

    private static boolean isDuringFault(KeyChange change, List<FaultSpan> faults) {
        return faults.stream().anyMatch(it -> it.overlaps(change.at().minus(IN_FLIGHT), change.at()));
    }

    private String describeGaps(Duration since) {
        return timeline.clients().isCompleteSince(process, since) ? "" : ", as far as its traffic could be read";
    }

    private static String describeNoChange(List<WatchedRange> ranges) {
        var keys = ranges.stream()
                .map(it -> it.keys().describe())
                .distinct()
                .limit(5)
                .toList();
        return "no key that it watches (%s) changed during an outage, so this step would check nothing:"
                        .formatted(keys.isEmpty() ? "none" : String.join(", ", keys))
                + " add `Given the keys under \"PREFIX\" change during every outage`";
    }

    private static Optional<Problem> reject(String text) {
        return Optional.of(new Problem(text, true));
    }
}
