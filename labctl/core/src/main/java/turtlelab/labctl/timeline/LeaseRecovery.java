package turtlelab.labctl.timeline;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The rule for expired leases: each key that they deleted must come back. Another process may have taken it over, and
 * a lock's key may have a new name in the same folder.
 */
record LeaseRecovery(ProcessTraffic traffic, OutageSpan outage, ClientHistory history) {
    /** Judges only the deletions that count. */
    OutageVerdict judge(Predicate<KeyChange> counts) {
        var deletions = history.endedLeasesOf(traffic.process()).stream()
                .filter(it -> it.hasExpired() && outage.mayInclude(it.endedAt()))
                .flatMap(it -> it.deletions().stream())
                .filter(counts)
                .toList();
        if (deletions.isEmpty()) {
            return OutageVerdict.notTested(outage, List.of(), "no lease of it expired that had a key");
        }
        var ownLeases = traffic.callsAfter(outage.from(), Kind.LEASE_GRANTED)
                .map(it -> it.event().lease().id())
                .collect(Collectors.toSet());
        var changes = history.changes();
        var lost = deletions.stream()
                .filter(deletion -> changes.stream().noneMatch(it -> replaces(it, deletion, ownLeases)))
                .toList();
        if (lost.isEmpty()) {
            return OutageVerdict.recovered(outage, name(deletions), "each has been put again, or taken over");
        }
        return OutageVerdict.failed(outage, name(lost), "the key was deleted, and has not been put again")
                .citing(cite(lost.getFirst()));
    }

    /** The last use of the lease before its end, the deletion, and what the process did with that lease afterwards. */
    private Stream<TimelineEvent> cite(KeyChange deletion) {
        var calls = traffic.calls().stream()
                .filter(it -> it.event().lease().id() == deletion.lease())
                .toList();
        var before = calls.reversed().stream()
                .filter(it -> !it.isAfter(outage.from()))
                .limit(1);
        var after = calls.stream().filter(it -> it.isAfter(deletion.at())).limit(2);
        return Stream.concat(
                Stream.of(deletion.line()), Stream.concat(before, after).map(ClientCall::line));
    }

    private static boolean replaces(KeyChange change, KeyChange deletion, Set<Long> ownLeases) {
        if (change.revision() <= deletion.revision() || change.value().isEmpty()) {
            return false;
        }
        return change.key().equals(deletion.key())
                || (ownLeases.contains(change.lease()) && folderOf(change).equals(folderOf(deletion)));
    }

    private static String folderOf(KeyChange change) {
        return change.key().substring(0, change.key().lastIndexOf('/') + 1);
    }

    private static List<String> name(List<KeyChange> deletions) {
        return deletions.stream()
                .map(it -> "leased key " + TrafficEvent.shortenKey(it.key()))
                .distinct()
                .toList();
    }
}
