package turtlelab.labctl.timeline;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Flag;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/** An index of the watch events and reads by which a process has learnt of changes. */
final class DeliveryIndex {
    /** The calls in their order, grouped so that the keys of a busy watch or poll are compared only once. */
    private final Collection<List<ClientCall>> groups;

    private final long partlyRecordedUntil;

    DeliveryIndex(List<ClientCall> calls) {
        var byKeys = new HashMap<List<Object>, List<ClientCall>>();
        long partlyRecorded = 0;
        for (var call : calls) {
            var event = call.event();
            if (call.is(Kind.WATCH_EVENTS, Kind.READ, Kind.SERIALIZABLE_READ, Kind.WRITE)
                    && event.revisions().last() > 0
                    && !event.has(Flag.COUNT_ONLY)) {
                byKeys.computeIfAbsent(List.of(event.keys(), event.flags()), _ -> new ArrayList<>())
                        .add(call);
                partlyRecorded = event.has(Flag.MORE_KEYS) ? event.revisions().last() : partlyRecorded;
            }
        }
        groups = byKeys.values();
        partlyRecordedUntil = partlyRecorded;
    }

    /** The first call that has told the process of this change, or of a later state of its key. */
    Optional<ClientCall> find(KeyChange change) {
        return groups.stream()
                .filter(it -> change.isCoveredBy(it.getFirst().event()))
                .flatMap(it -> findFirst(it, change.revision()).stream())
                .min(Comparator.comparing(ClientCall::at));
    }

    private static Optional<ClientCall> findFirst(List<ClientCall> calls, long revision) {
        return calls.stream()
                .filter(it -> it.event().revisions().contains(revision))
                .findFirst();
    }

    List<KeyChange> findMissed(List<KeyChange> changes) {
        return changes.stream().filter(it -> find(it).isEmpty()).toList();
    }

    /** Whether a transaction may have read this change among keys that are not recorded. */
    boolean mayHaveRead(KeyChange change) {
        return change.revision() <= partlyRecordedUntil;
    }

    /** Such as "2 changes of config/* (revisions 5 to 6)". */
    static String describe(List<KeyChange> changes, KeyRange keys) {
        var revisions = new TrafficEvent.Revisions(
                changes.getFirst().revision(), changes.getLast().revision());
        return "%s of %s (%s)"
                .formatted(
                        OutageTally.count(changes.size(), "change", "changes"), keys.describe(), revisions.describe());
    }
}
