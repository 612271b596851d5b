package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.outage.OutageOptions;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The judge of one obligation after one outage. It blames the process only for what no invented value can explain.
 *
 * @param prefix the keys that the obligation is about; empty for all
 * @param since the time at which the outage had been carried out
 */
public record ObligationJudge(
        Timeline timeline, OutageSpan outage, Obligation obligation, String prefix, Duration since) {
    private static final Optional<String> INVENTED = Optional.of(TrafficEvent.quoteValue(OutageOptions.INVENTED_VALUE));

    /** The latest outage of this process, if it is one that tests this obligation. */
    public static Optional<OutageSpan> findOutage(Timeline timeline, String process, Obligation obligation) {
        return timeline.outages().reversed().stream()
                .filter(it -> it.target().process().equals(process))
                .findFirst()
                .filter(it -> obligation.outages().contains(it.target().kind()));
    }

    public OutageVerdict judge() {
        var verdict = new OutageJudge(timeline, since).judge(outage, this::applyRule);
        var traffic = ProcessTraffic.of(timeline, outage.target().process(), outage.from(), since);
        if (traffic.run().end().isPresent() && verdict.result() != OutageVerdict.Result.NOT_TESTED) {
            verdict = new OutageVerdict(
                    outage, OutageVerdict.Result.EXITED, verdict.touched(), "it has exited", true, verdict.evidence());
        }
        if (verdict.result() != OutageVerdict.Result.FAILED && verdict.result() != OutageVerdict.Result.EXITED) {
            return verdict;
        }
        var deliveries = new DeliveryIndex(traffic.calls());
        for (var change : traffic.changes()) {
            if (change.value().equals(INVENTED) && deliveries.find(change).isPresent() && !isStillReading(verdict)) {
                var reason =
                        "%s, but it had got the value that labctl invented for %s: put a key there before it starts"
                                .formatted(verdict.reason(), change.key());
                return OutageVerdict.notTested(outage, verdict.touched(), reason)
                        .asFinal(verdict.isFinal());
            }
        }
        return verdict;
    }

    /** No value explains a stale read by a process that also gets current ones from other members. */
    private boolean isStillReading(OutageVerdict verdict) {
        return obligation == Obligation.READ_CURRENT_VALUES
                && verdict.result() == OutageVerdict.Result.FAILED
                && timeline.clients().callsOf(verdict.process()).stream()
                        .anyMatch(it -> it.isAfter(since)
                                && it.is(Kind.SERIALIZABLE_READ)
                                && it.node().equals(outage.target().member()));
    }

    private OutageVerdict applyRule(ProcessTraffic traffic) {
        return switch (obligation) {
            case GET_EVERY_CHANGE -> judgeWatches(traffic);
            case RESTORE_LEASED_KEYS -> {
                var kept = UsageLearner.findKeptKeys(traffic, outage.from());
                yield new LeaseRecovery(traffic, outage, timeline.clients())
                        .judge(it -> it.key().startsWith(prefix) && kept.containsKey(it.key()));
            }
            case WRITE_ONCE -> new WriteRecovery(traffic, outage).judge();
            case READ_CURRENT_VALUES -> new ReadRecovery(traffic, outage, prefix, since).judge(timeline.now());
            case LOG_IN_AGAIN -> new LoginRecovery(traffic, outage).judge(timeline.now());
        };
    }

    private OutageVerdict judgeWatches(ProcessTraffic traffic) {
        var recovery = new WatchRecovery(traffic, outage, false);
        var touched = recovery.findTouched().stream()
                .filter(it -> it.keys().overlaps(prefix))
                .toList();
        if (touched.isEmpty()) {
            return OutageVerdict.notTested(outage, List.of(), "the outage touched no watch on these keys");
        }
        var verdict = recovery.judge(touched);
        if (verdict.result() == OutageVerdict.Result.FAILED && mayBeOnAnotherSilentConnection(traffic)) {
            var reason = "it gave up a silent connection, and may still be trying its other ones: allow more time";
            return OutageVerdict.notTested(outage, verdict.touched(), reason).asFinal(false);
        }
        long untested = touched.stream().map(WatchedRange::keys).distinct().count()
                - verdict.touched().size();
        if (verdict.result() == OutageVerdict.Result.RECOVERED && untested > 0) {
            var others = OutageTally.count(untested, "other watch", "other watches");
            return OutageVerdict.recovered(
                    outage, verdict.touched(), verdict.reason() + ", and no key changed for " + others);
        }
        return verdict;
    }

    /** Go's client has a connection to each member, and finds out about each only after it has begun to use it. */
    private boolean mayBeOnAnotherSilentConnection(ProcessTraffic traffic) {
        return traffic.callsAfter(outage.from(), Kind.CONNECTION_SILENCED).count() > 1
                && traffic.callsAfter(outage.from(), Kind.WATCH_CLOSED).anyMatch(it -> it.concerns(prefix))
                && traffic.callsAfter(outage.from(), Kind.WATCH_CREATED).noneMatch(it -> it.concerns(prefix));
    }
}
