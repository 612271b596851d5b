package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A search of one process's traffic for lost leases, missed changes, stale reads, lost responses and refused tokens. It
 * says that something did not happen only if the record is complete.
 */
public final class TrafficAnalyzer {
    private static final int MAX_EVIDENCE = 5;
    private static final int MAX_EXAMINED = 500;

    /** A change can reach a client a moment before labctl sees it. */
    private static final Duration RECORDING_LAG = Duration.ofSeconds(1);

    private final String process;
    private final ClientHistory history;
    private final List<FaultSpan> faults;
    private final List<OutageSpan> outages;
    private final Duration until;

    /** All runs of the process, since what happened to an earlier one can explain a failure. */
    private final ProcessTraffic allRuns;

    private final ProcessTraffic latestRun;

    /** Changes of keys after the given time are left out. */
    TrafficAnalyzer(Timeline timeline, String process, Duration until) {
        this.process = process;
        this.until = until;
        history = timeline.clients();
        faults = timeline.faults();
        outages = timeline.outages().stream()
                .filter(it -> it.target().process().equals(process))
                .toList();
        latestRun = ProcessTraffic.of(timeline, process, until, until);
        allRuns = new ProcessTraffic(
                process,
                new ProcessRun(Duration.ZERO, Optional.empty()),
                history.callsOf(process),
                latestRun.changes());
    }

    /** The findings of all processes, oldest first. */
    public static List<TrafficFinding> analyze(Timeline timeline, Duration until) {
        return timeline.processes().stream()
                .flatMap(it -> new TrafficAnalyzer(timeline, it, until).findAll().stream())
                .sorted(Comparator.comparing(TrafficFinding::at))
                .toList();
    }

    private List<TrafficFinding> findAll() {
        var found = new ArrayList<TrafficFinding>();
        history.endedLeasesOf(process).reversed().stream()
                .filter(LeaseRecord::wasUsed)
                .limit(MAX_EXAMINED)
                .forEach(it -> found.add(describeLease(it)));
        callsAfter(Duration.ZERO, Kind.RESPONSE_LOST).forEach(it -> found.add(describeLostResponse(it)));
        findMissedChanges(allRuns, _ -> true).ifPresent(found::add);
        findStaleRead().ifPresent(found::add);
        findRefusedToken().ifPresent(found::add);
        outages.forEach(it -> findFailedRequests(it).ifPresent(found::add));
        return found;
    }

    /** The findings that are the fault of a process which still runs. An expired lease or a lost response is not. */
    List<OutageJudge.Doubt> findDoubts() {
        var doubts = new ArrayList<OutageJudge.Doubt>();
        findStaleRead().ifPresent(it -> doubts.add(new OutageJudge.Doubt(it.at(), it.text(), true)));
        if (latestRun.run().end().isPresent()) {
            return doubts;
        }
        // While a fault is active, the process may be unable to get a change, unless it has already gone past it.
        boolean isHealed = faults.stream().allMatch(it -> it.to().isPresent());
        findMissedChanges(latestRun, it -> isHealed || hasGonePast(it))
                .ifPresent(it -> doubts.add(new OutageJudge.Doubt(it.at(), it.text(), false)));
        findRefusedToken()
                .filter(it -> isHealed
                        && it.at().compareTo(until) <= 0
                        && latestRun.run().includes(it.at()))
                .filter(it -> history.isCompleteSince(process, it.at()))
                .ifPresent(it -> doubts.add(new OutageJudge.Doubt(it.at(), it.text(), false)));
        return doubts;
    }

    private boolean hasGonePast(KeyChange change) {
        return latestRun
                .callsAfter(change.at(), Kind.WATCH_CREATED, Kind.WATCH_EVENTS)
                .anyMatch(it -> it.event().revisions().first() > change.revision() && change.isCoveredBy(it.event()));
    }

    private TrafficFinding describeLease(LeaseRecord lease) {
        var at = lease.endedAt();
        var keys = lease.deletions().stream().map(KeyChange::key).toList();
        var text = "%s of %s %s"
                .formatted(
                        TrafficEvent.Lease.describe(lease.id()),
                        process,
                        lease.hasExpired() ? "expired" + during(at) : "is gone");
        if (!keys.isEmpty()) {
            text += (lease.hasExpired() ? ", and deleted " : ", and before the end of its TTL it lost ")
                    + String.join(", ", keys);
        }
        var next = callsAfter(lease.renewal().at(), Kind.LEASE_GRANTED).findFirst();
        if (next.isEmpty() && history.isCompleteSince(process, at)) {
            text += "; it has got no lease since";
        }
        var told = callsAfter(lease.renewal().at(), Kind.LEASE_NOT_FOUND)
                .filter(it -> it.event().lease().id() == lease.id())
                .findFirst();
        return new TrafficFinding(
                at,
                process,
                text,
                keys,
                cite(Stream.of(Optional.of(lease.renewal()), told, next).flatMap(Optional::stream)));
    }

    private TrafficFinding describeLostResponse(ClientCall lost) {
        var ranges = lost.event().keys();
        var next = callsAfter(lost.at(), Kind.READ, Kind.WRITE)
                .filter(it -> !Collections.disjoint(it.event().keys(), ranges));
        var keys = ranges.stream().map(KeyRange::describe).toList();
        return new TrafficFinding(
                lost.at(),
                process,
                "a write of %s to %s was applied, but its response was lost"
                        .formatted(process, String.join(", ", keys)),
                keys,
                cite(Stream.concat(Stream.of(lost), next)));
    }

    /** The finding for the first watched range that has missed such changes during a fault. */
    private Optional<TrafficFinding> findMissedChanges(ProcessTraffic traffic, Predicate<KeyChange> counts) {
        var deliveries = new DeliveryIndex(traffic.calls());
        for (var range : traffic.watchedRanges()) {
            var due = range.select(traffic.changes()).stream()
                    .filter(it -> !during(it.at()).isEmpty() && wasWatched(it, range))
                    .filter(it -> history.isCompleteSince(process, it.at().minus(RECORDING_LAG)))
                    .toList();
            var missed = deliveries.findMissed(due).stream()
                    .filter(it -> !deliveries.mayHaveRead(it) && counts.test(it))
                    .toList();
            if (!missed.isEmpty() && !range.isLockKey(traffic.changes())) {
                return Optional.of(describeMissed(missed, range));
            }
        }
        return Optional.empty();
    }

    /** A process that closes its watch during an outage has not lost interest in the keys. */
    private boolean wasWatched(KeyChange change, WatchedRange range) {
        if (outages.stream()
                .anyMatch(it ->
                        it.includes(change.at()) && !range.nodesAt(it.from()).isEmpty())) {
            return true;
        }
        return range.latestAt(change.at()).isPresent()
                && !range.isClosedAt(change.at())
                && range.closedAt().isEmpty();
    }

    private TrafficFinding describeMissed(List<KeyChange> missed, WatchedRange range) {
        var first = missed.getFirst();
        var watch = range.latestAt(first.at()).orElseThrow();
        var later = range.calls().stream().filter(it -> it.isAfter(watch.at())).toList();
        var text = "%s never received or read %s, the first%s"
                .formatted(process, DeliveryIndex.describe(missed, range.keys()), during(first.at()));
        if (later.isEmpty() && watch.is(Kind.WATCH_CREATED)) {
            text += "; its watch stayed on its connection to " + watch.node();
            if (outages.stream().anyMatch(it -> it.target().kind() == OutageKind.SILENCE && it.includes(first.at()))) {
                text += ". " + WatchRecovery.KEEPALIVE_NOTE;
            }
        }
        return new TrafficFinding(
                first.at(),
                process,
                text,
                missed.stream().map(KeyChange::key).toList(),
                cite(Stream.concat(Stream.of(watch), later.stream())));
    }

    private Optional<TrafficFinding> findStaleRead() {
        return allRuns.findStaleRead(_ -> true).map(it -> {
            var read = it.read();
            var text = "%s got a stale serializable read from %s%s: %s"
                    .formatted(process, read.node(), during(read.at()), it.describe());
            return new TrafficFinding(
                    read.at(),
                    process,
                    text,
                    List.of(it.unseen().key()),
                    List.of(it.unseen().line(), read.line()));
        });
    }

    /** One failure is how a client learns of an isolation. Several show that it keeps going back to that member. */
    private Optional<TrafficFinding> findFailedRequests(OutageSpan outage) {
        var member = outage.target().member();
        var failed = callsAfter(outage.from(), Kind.FAILED)
                .filter(it -> it.node().equals(member) && outage.includes(it.at()))
                .toList();
        if (failed.size() < 2) {
            return Optional.empty();
        }
        var text = "%d requests of %s failed at the isolated member %s".formatted(failed.size(), process, member);
        return Optional.of(new TrafficFinding(failed.getFirst().at(), process, text, List.of(), cite(failed.stream())));
    }

    private Optional<TrafficFinding> findRefusedToken() {
        var login = callsAfter(Duration.ZERO, Kind.LOGIN).reduce((_, later) -> later);
        return callsAfter(login.map(ClientCall::at).orElse(Duration.ZERO), Kind.TOKEN_REFUSED)
                .findFirst()
                .map(refusal -> {
                    var since =
                            history.isCompleteSince(process, refusal.at()) ? ", and it has not logged in since" : "";
                    return new TrafficFinding(
                            refusal.at(),
                            process,
                            "the token of " + process + " was refused" + since,
                            List.of(),
                            cite(Stream.concat(login.stream(), Stream.of(refusal))));
                });
    }

    private Stream<ClientCall> callsAfter(Duration time, Kind... kinds) {
        return allRuns.callsAfter(time).filter(it -> it.is(kinds));
    }

    /** Names the faults on the process at this time, or else all faults then; empty without any. */
    private String during(Duration at) {
        var active = faults.stream().filter(it -> it.overlaps(at, at)).toList();
        var own = active.stream().filter(it -> it.lanes().contains(process)).toList();
        return active.isEmpty()
                ? ""
                : (own.isEmpty() ? active : own)
                        .stream().map(FaultSpan::words).collect(Collectors.joining("` and `", " during `", "`"));
    }

    private static List<TimelineEvent> cite(Stream<ClientCall> evidence) {
        return evidence.limit(MAX_EVIDENCE).map(ClientCall::line).toList();
    }
}
