package turtlelab.labctl.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** The rule for an outage that touches watches: the process must receive or read again what changed meanwhile. */
final class WatchRecovery {
    static final String KEEPALIVE_NOTE = "TCP keepalives would detect real silence, but here the relay answers them";

    private static final String CHANGE_KEYS =
            "add `Given the keys under \"PREFIX\" change during every outage`, or a command that changes them";

    private final ProcessTraffic traffic;
    private final OutageSpan outage;
    private final DeliveryIndex deliveries;
    private final boolean mentionsKeepalives;

    WatchRecovery(ProcessTraffic traffic, OutageSpan outage) {
        this(traffic, outage, true);
    }

    /** A caller that finds out whether the process sends TCP keepalives needs no note about them. */
    WatchRecovery(ProcessTraffic traffic, OutageSpan outage, boolean mentionsKeepalives) {
        this.mentionsKeepalives = mentionsKeepalives;
        this.traffic = traffic;
        this.outage = outage;
        deliveries = new DeliveryIndex(traffic.calls());
    }

    /** The ranges that the process watched when the outage began; for an isolation, those at its member. */
    List<WatchedRange> findTouched() {
        var member = outage.target().member();
        return traffic.watchedRanges().stream()
                .filter(it ->
                        it.nodesAt(outage.from()).stream().anyMatch(node -> member.isEmpty() || member.equals(node)))
                .toList();
    }

    /** Whether the process only waits for a lock that stays taken. No user can make such a key change. */
    boolean areQuietLocks(List<WatchedRange> ranges) {
        return ranges.stream()
                .allMatch(it -> it.isLockKey(traffic.changes()) && findDue(it).isEmpty());
    }

    /** The worst verdict among these ranges whose keys have changed. */
    OutageVerdict judge(List<WatchedRange> touched) {
        var verdicts = new ArrayList<OutageVerdict>();
        var tested = new ArrayList<WatchedRange>();
        var all = new LinkedHashSet<KeyChange>();
        for (var range : touched) {
            var changes = findDue(range);
            if (!changes.isEmpty()) {
                findProblem(range, changes).ifPresent(verdicts::add);
                tested.add(range);
                all.addAll(changes);
            }
        }
        if (tested.isEmpty()) {
            return OutageVerdict.notTested(
                    outage, name(touched), "none of these keys changed meanwhile: " + CHANGE_KEYS);
        }
        var reason = "it received or read again " + OutageTally.count(all.size(), "change", "changes");
        return verdicts.stream()
                .min(Comparator.comparing(OutageVerdict::result))
                .orElse(OutageVerdict.recovered(outage, name(tested), reason));
    }

    private List<KeyChange> findDue(WatchedRange range) {
        var closedAt = range.closedAt();
        if (closedAt.isPresent() && range.isLockKey(traffic.changes())) {
            return List.of();
        }
        // A process may end a watch for good once it has its event, but not in place of a recovery.
        var end = closedAt.filter(it -> range.wasOpenedBetween(outage.from(), it));
        return range.select(traffic.changes()).stream()
                .filter(it -> outage.mayInclude(it.at()))
                .filter(it -> end.isEmpty() || it.at().compareTo(end.get()) < 0)
                .toList();
    }

    private Optional<OutageVerdict> findProblem(WatchedRange range, List<KeyChange> changes) {
        var names = name(List.of(range));
        var missed = deliveries.findMissed(changes);
        if (missed.isEmpty()) {
            if (changes.stream().anyMatch(it -> isRecovery(deliveries.find(it).orElseThrow()))) {
                return Optional.empty();
            }
            return Optional.of(OutageVerdict.notTested(outage, names, explainDelivery()));
        }
        if (missed.stream().allMatch(deliveries::mayHaveRead)) {
            var reason = "its transactions have more keys than labctl records";
            return Optional.of(OutageVerdict.unknown(outage, names, reason));
        }
        var reason = "it never received or read " + DeliveryIndex.describe(missed, range.keys());
        boolean hasStayed = !range.calls().getLast().isAfter(outage.from());
        if (mentionsKeepalives && hasStayed && outage.target().kind() == OutageKind.SILENCE) {
            reason += ". " + KEEPALIVE_NOTE;
        }
        var watch = range.latestAt(outage.from()).map(ClientCall::line);
        var later = traffic.callsAfter(outage.from())
                .filter(it -> !it.is(Kind.WRITE) && it.event().keys().contains(range.keys()))
                .map(ClientCall::line);
        var evidence = Stream.concat(
                Stream.concat(watch.stream(), Stream.of(missed.getFirst().line())), later);
        return Optional.of(OutageVerdict.failed(outage, names, reason).citing(evidence));
    }

    /** Whether the process got a change by its own effort, and not because its old watch went on. */
    private boolean isRecovery(ClientCall delivery) {
        boolean isInTime = outage.target().kind().breaksWatches() || outage.includes(delivery.at());
        return isInTime && (!delivery.is(Kind.WATCH_EVENTS) || isOnNewWatch(delivery));
    }

    private boolean isOnNewWatch(ClientCall events) {
        return traffic.callsAfter(outage.from(), Kind.WATCH_CREATED)
                .anyMatch(it -> !it.isAfter(events.at())
                        && it.event().keys().equals(events.event().keys()));
    }

    private String explainDelivery() {
        return outage.fault().to().isPresent() && !outage.target().kind().breaksWatches()
                ? "the outage was healed before the changes arrived: check the process before healing"
                : "the changes arrived on a watch that the outage did not affect";
    }

    private static List<String> name(List<WatchedRange> ranges) {
        return ranges.stream()
                .map(it -> "watch " + it.keys().describe())
                .distinct()
                .toList();
    }
}
