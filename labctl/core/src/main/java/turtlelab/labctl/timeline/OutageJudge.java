package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The judge of what a timeline's client outages have shown. It reads only the timeline, and says that something did not
 * happen only if the record is complete.
 *
 * @param until the time after which changes of keys ask nothing more of a process, since they may be on their way
 */
public record OutageJudge(Timeline timeline, Duration until) {
    /**
     * A reason to doubt a scenario that has passed.
     *
     * @param at when its outage or its first missed change happened
     * @param isFinal false if the process can still remove it by what it does next
     */
    public record Doubt(Duration at, String text, boolean isFinal) {}

    /** One verdict for each outage, in their order. */
    public List<OutageVerdict> verdicts() {
        return timeline.outages().stream().map(this::judge).toList();
    }

    /** The outages that a process has failed or that tested nothing, and what else its traffic has against it. */
    public List<Doubt> doubts() {
        var verdicts = verdicts();
        var doubts = new ArrayList<Doubt>();
        var failed = new HashSet<String>();
        for (var verdict : verdicts) {
            if (verdict.result() == OutageVerdict.Result.FAILED) {
                failed.add(verdict.process());
            }
            if (isDoubtful(verdict, verdicts)) {
                doubts.add(new Doubt(verdict.outage().from(), verdict.describe(), verdict.isFinal()));
            }
        }
        for (var process : timeline.processes()) {
            if (!failed.contains(process)) {
                doubts.addAll(new TrafficAnalyzer(timeline, process, until).findDoubts());
            }
        }
        return doubts;
    }

    private boolean isDoubtful(OutageVerdict verdict, List<OutageVerdict> all) {
        return switch (verdict.result()) {
            case FAILED -> true;
            case NOT_TESTED -> !verdict.outage().target().isOptional() || leavesWatchesUntested(verdict, all);
            case RECOVERED, EXITED, UNKNOWN -> false;
        };
    }

    /** A search tries every outage on every process. That most do not apply is normal, unless no watch was tested. */
    private boolean leavesWatchesUntested(OutageVerdict verdict, List<OutageVerdict> all) {
        var outage = verdict.outage();
        var same = all.stream()
                .filter(it -> it.process().equals(verdict.process())
                        && it.outage().target().kind().breaksWatches())
                .toList();
        if (!same.contains(verdict) || same.stream().anyMatch(it -> it.result() != OutageVerdict.Result.NOT_TESTED)) {
            return false;
        }
        var traffic = ProcessTraffic.of(timeline, verdict.process(), outage.from(), until);
        return new WatchRecovery(traffic, outage)
                .findTouched().stream().anyMatch(it -> !it.isLockKey(traffic.changes()));
    }

    private OutageVerdict judge(OutageSpan outage) {
        return judge(outage, it -> applyRule(outage, it));
    }

    /** The verdict of a rule, as far as the record supports it. */
    OutageVerdict judge(OutageSpan outage, Function<ProcessTraffic, OutageVerdict> rule) {
        var history = timeline.clients();
        if (history.isEncrypted()) {
            return OutageVerdict.unknown(outage, List.of(), "TLS hides its requests");
        }
        var process = outage.target().process();
        var traffic = ProcessTraffic.of(timeline, process, outage.from(), until);
        var verdict = rule.apply(traffic);
        if (!history.hasAllChangesSince(outage.from())) {
            return OutageVerdict.unknown(outage, verdict.touched(), "not all changes of keys are recorded");
        }
        if (verdict.result() == OutageVerdict.Result.RECOVERED) {
            return verdict;
        }
        if (!history.isCompleteSince(process, outage.from())) {
            return OutageVerdict.unknown(outage, verdict.touched(), "not all of its traffic is recorded");
        }
        return verdict.isFinal() || traffic.run().end().isEmpty() ? verdict : judgeEnd(verdict, traffic.run());
    }

    private OutageVerdict judgeEnd(OutageVerdict open, ProcessRun run) {
        boolean wasEnded = timeline.faults().stream()
                .anyMatch(it -> it.effect() == FaultSpan.Effect.PROCESS_END
                        && it.lanes().contains(open.process())
                        && it.from().compareTo(open.outage().from()) > 0
                        && run.includes(it.from()));
        if (wasEnded) {
            return OutageVerdict.notTested(open.outage(), open.touched(), "a step ended it before it had recovered");
        }
        return new OutageVerdict(
                open.outage(), OutageVerdict.Result.EXITED, open.touched(), open.reason(), true, open.evidence());
    }

    private OutageVerdict applyRule(OutageSpan outage, ProcessTraffic traffic) {
        var requests = new RequestRecovery(traffic, outage);
        return switch (outage.target().kind()) {
            case EXPIRE_LEASES -> new LeaseRecovery(traffic, outage, timeline.clients()).judge(_ -> true);
            case BREAK_WATCHES, BREAK_WATCHES_TWICE, COMPACT_WATCHES ->
                judgeWatches(outage, traffic)
                        .orElseGet(() ->
                                OutageVerdict.notTested(outage, List.of(), "it had no watch whose keys could change"));
            case ISOLATE_MEMBER ->
                requests.findStaleRead().or(() -> judgeWatches(outage, traffic)).orElseGet(requests::judgeIsolation);
            case SILENCE -> judgeWatches(outage, traffic).orElseGet(requests::judgeSilence);
            case LOSE_RESPONSE -> requests.judgeLostResponse();
            case INVALIDATE_TOKEN -> requests.judgeToken(until);
        };
    }

    /** Empty if the outage has touched no watch, or only those of a wait for a lock. */
    private static Optional<OutageVerdict> judgeWatches(OutageSpan outage, ProcessTraffic traffic) {
        var recovery = new WatchRecovery(traffic, outage);
        var touched = recovery.findTouched();
        if (!recovery.areQuietLocks(touched)) {
            return Optional.of(recovery.judge(touched));
        }
        return traffic.calls().stream()
                .filter(it -> it.is(Kind.WATCH_CREATED) && it.event().has(Flag.V2) && !it.isAfter(outage.from()))
                .findAny()
                .map(_ -> OutageVerdict.unknown(outage, List.of("v2 watch"), "changes of v2 keys are not recorded"));
    }
}
