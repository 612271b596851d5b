package turtlelab.features.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A search of one process's traffic for lost leases, missed changes, stale reads, lost responses and refused tokens. It
 * says that something did not happen only if the record is complete.
 */
final class TrafficAnalyzer {
    private static final int MAX_EVIDENCE = 5;
    private static final int MAX_EXAMINED = 500;

    /** A follower is always a little behind, which explains no failure. */
    private static final Duration MIN_STALENESS = Duration.ofSeconds(1);

    private final String process;
    private final ClientHistory history;
    private final List<ClientCall> calls;
    private final List<KeyChange> changes;
    private final List<FaultSpan> faults;

    private TrafficAnalyzer(Timeline timeline, String process) {
        this.process = process;
        history = timeline.clients();
        calls = history.callsOf(process);
        changes = history.changes();
        faults = timeline.faults();
    }

    /** The findings of all processes, oldest first. */
    static List<TrafficFinding> analyze(Timeline timeline) {
        return timeline.processes().stream()
                .flatMap(it -> new TrafficAnalyzer(timeline, it).findAll().stream())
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
        findMissedChanges().ifPresent(found::add);
        findStaleRead().ifPresent(found::add);
        findRefusedToken().ifPresent(found::add);
        return found;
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

    private Optional<TrafficFinding> findMissedChanges() {
        var watches = callsAfter(
                        Duration.ZERO, Kind.WATCH_CREATED, Kind.WATCH_CLOSED, Kind.WATCH_BROKEN, Kind.WATCH_COMPACTED)
                .toList();
        var received = callsAfter(Duration.ZERO, Kind.WATCH_EVENTS, Kind.READ, Kind.SERIALIZABLE_READ, Kind.WRITE)
                .toList();
        var missed = changes.stream()
                .filter(it ->
                        !during(it.at()).isEmpty() && findWatch(watches, it).isPresent())
                .filter(it -> history.isCompleteSince(process, it.at().minus(MIN_STALENESS)))
                .filter(change -> received.stream()
                        .map(ClientCall::event)
                        .noneMatch(it -> it.revisions().contains(change.revision()) && it.covers(change.key())))
                .toList();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        var first = missed.getFirst();
        var watch = findWatch(watches, first).orElseThrow();
        var later = watches.stream()
                .filter(it -> it.at().compareTo(watch.at()) > 0
                        && it.event().keys().equals(watch.event().keys()))
                .toList();
        var revisions =
                new TrafficEvent.Revisions(first.revision(), missed.getLast().revision());
        var text = "%s never received or read %s of %s (%s), the first%s"
                .formatted(
                        process,
                        OutageTally.count(missed.size(), "change", "changes"),
                        watch.event().keys().getFirst().describe(),
                        revisions.describe(),
                        during(first.at()));
        if (later.isEmpty() && watch.is(Kind.WATCH_CREATED)) {
            text += "; its watch stayed on its connection to " + watch.node();
        }
        return Optional.of(new TrafficFinding(
                first.at(),
                process,
                text,
                missed.stream().map(KeyChange::key).toList(),
                cite(Stream.concat(Stream.of(watch), later.stream()))));
    }

    /** The latest event of a watch on this key before its change, unless the process had ended that watch itself. */
    private static Optional<ClientCall> findWatch(List<ClientCall> watches, KeyChange change) {
        return watches.reversed().stream()
                .filter(it -> it.at().compareTo(change.at()) < 0
                        && it.event().revisions().first() <= change.revision()
                        && it.event().covers(change.key()))
                .findFirst()
                .filter(it -> !it.is(Kind.WATCH_CLOSED));
    }

    private Optional<TrafficFinding> findStaleRead() {
        var reads = callsAfter(Duration.ZERO, Kind.SERIALIZABLE_READ).toList().reversed();
        for (var read : reads.subList(0, Math.min(reads.size(), MAX_EXAMINED))) {
            long revision = read.event().revisions().last();
            var unseen = changes.stream()
                    .filter(it -> it.revision() > revision
                            && it.at().plus(MIN_STALENESS).compareTo(read.at()) < 0
                            && read.event().covers(it.key()))
                    .findFirst();
            if (unseen.isPresent()) {
                var change = unseen.get();
                var text = "%s got a stale serializable read from %s%s: revision %d, after %s had changed at %d"
                        .formatted(process, read.node(), during(read.at()), revision, change.key(), change.revision());
                return Optional.of(new TrafficFinding(
                        read.at(), process, text, List.of(change.key()), List.of(change.line(), read.line())));
            }
        }
        return Optional.empty();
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
        return calls.stream().filter(it -> it.at().compareTo(time) > 0 && it.is(kinds));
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
