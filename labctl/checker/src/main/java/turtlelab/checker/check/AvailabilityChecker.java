package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.RunTimeline;

/**
 * A checker that each member serves reads and writes while no fault is active. A violation is a
 * dense series of requests of one kind that all fail, and that lasts longer than the tolerance.
 */
final class AvailabilityChecker {

    /** Fewer may be explained by a recorder that was suspended. */
    private static final int MIN_FAILURES = 3;

    private final ViolationCollector collector = new ViolationCollector(Guarantee.AVAILABILITY);
    private final FaultFreePeriods periods;
    private final Map<Service, Outage> current = new HashMap<>();
    private final List<Outage> tooLong = new ArrayList<>();

    /** A node that never served anything may be a learner, or no member at all. */
    private final Set<String> serving = new HashSet<>();

    private record Service(String member, boolean writes) {}

    private static final class Outage {
        final Service service;
        final long period;
        final long from;
        final int firstLine;
        long to;
        long lastEnd;
        int lastLine;
        int failures;
        boolean isReported;

        Outage(Service service, long period, long from, int firstLine) {
            this.service = service;
            this.period = period;
            this.from = from;
            this.firstLine = firstLine;
        }
    }

    AvailabilityChecker(FaultFreePeriods periods) {
        this.periods = periods;
    }

    /** Operations must be passed in about the order of their completion. */
    void accept(HistoryLine.Operation operation, int line) {
        var request = operation.request();
        if (!request.accessesKeys() || request.verb() == OpRequest.Type.SERIALIZABLE) {
            return;
        }
        var service = new Service(operation.member(), !request.writes().isEmpty());
        var period = periods.containing(operation.at(), operation.until());
        if (operation.reply().served()) {
            serving.add(operation.member());
            current.remove(service);
            if (period.isPresent() && operation.at() - period.getAsLong() > periods.tolerance()) {
                collector.countCase();
            }
        } else if (period.isPresent()) {
            addFailure(service, period.getAsLong(), operation, line);
        }
    }

    private void addFailure(Service service, long period, HistoryLine.Operation operation, int line) {
        long at = operation.at();
        var outage = current.get(service);
        if (outage == null || outage.period != period || at - outage.lastEnd > periods.tolerance() / 2) {
            outage = new Outage(service, period, at, line);
            current.put(service, outage);
        }
        outage.to = Math.max(outage.to, at);
        outage.lastEnd = Math.max(outage.lastEnd, operation.until());
        outage.lastLine = line;
        if (++outage.failures >= MIN_FAILURES && !outage.isReported && at - outage.from > periods.tolerance()) {
            outage.isReported = true;
            tooLong.add(outage);
        }
    }

    CheckResult result() {
        for (var it : tooLong) {
            if (serving.contains(it.service.member())) {
                var message = "%s served none of %d %s in %s without a fault; the limit is %s."
                        .formatted(
                                it.service.member(),
                                it.failures,
                                it.service.writes() ? "writes" : "reads",
                                RunTimeline.seconds(it.to - it.from),
                                RunTimeline.seconds(periods.tolerance()));
                collector.violation(AnomalyKind.UNAVAILABLE, message, it.firstLine, it.lastLine);
            }
        }
        return collector.result("requests");
    }
}
