package turtlelab.labctl.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A check that a process has printed the values of some keys. A value that a client outage has set counts only in the
 * output since that outage.
 *
 * @param runOutput the output of its current run
 */
public record PrintedValuesCheck(Timeline timeline, String process, Supplier<String> runOutput) {
    /** What its output lacks; empty if it has the values of all these keys. */
    public Optional<String> findProblem(List<RemoteKeySpace.Item> items) {
        var missing = findMissing(items);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        var first = missing.getFirst();
        var problem = "the output lacks %d of %d values, such as %s of %s"
                .formatted(missing.size(), items.size(), TrafficEvent.quoteValue(first.value()), first.key());
        return Optional.of(findOutageWithoutChange(items)
                .map(it -> "none of these keys has changed since `%s`, and since then %s"
                        .formatted(it.fault().words(), problem))
                .orElse(problem));
    }

    /** Its first outage, if none of these keys has changed since then. It must then print them all again. */
    private Optional<OutageSpan> findOutageWithoutChange(List<RemoteKeySpace.Item> items) {
        var history = timeline.clients();
        var first = outages().stream()
                .filter(it -> it.target().process().equals(process))
                .findFirst()
                .filter(it -> history.hasAllChangesSince(it.from()));
        var changes = history.changes();
        return first.filter(outage -> items.stream()
                .flatMap(it -> findChange(it, changes).stream())
                .allMatch(it -> it.at().compareTo(outage.from()) < 0));
    }

    private List<RemoteKeySpace.Item> findMissing(List<RemoteKeySpace.Item> items) {
        var withoutChange = findOutageWithoutChange(items);
        if (withoutChange.isPresent()) {
            var output = outputSince(withoutChange.get());
            return items.stream().filter(it -> !output.contains(it.value())).toList();
        }
        var changes = timeline.clients().changes();
        var traffic = ProcessTraffic.of(timeline, process, timeline.now(), timeline.now());
        var deliveries = new DeliveryIndex(traffic.calls());
        var outages = outages();
        var outputs = new HashMap<Optional<OutageSpan>, String>();
        var missing = new ArrayList<RemoteKeySpace.Item>();
        for (var item : items) {
            var change = findChange(item, changes);
            var outage = change.flatMap(it -> outages.reversed().stream()
                    .filter(span -> span.from().compareTo(it.at()) <= 0)
                    .findFirst());
            var output = outputs.computeIfAbsent(
                    outage, it -> it.map(this::outputSince).orElseGet(runOutput));
            boolean isOfAnotherKey = outage.isPresent()
                    && isShared(change.orElseThrow(), changes)
                    && isUndelivered(change.orElseThrow(), deliveries);
            if (isOfAnotherKey || !output.contains(item.value())) {
                missing.add(item);
            }
        }
        return missing;
    }

    /** The outages during its current run. They may have been aimed at a proxy that serves it. */
    private List<OutageSpan> outages() {
        var run = timeline.runOf(process, timeline.now());
        return timeline.outages().stream().filter(it -> run.includes(it.from())).toList();
    }

    private static Optional<KeyChange> findChange(RemoteKeySpace.Item item, List<KeyChange> changes) {
        return changes.stream()
                .filter(it -> it.revision() == item.modified() && item.key().startsWith(it.key()))
                .findFirst();
    }

    private String outputSince(OutageSpan outage) {
        return timeline.outputFrom(process, timeline.outputSizeAt(process, outage.from()));
    }

    private static boolean isShared(KeyChange change, List<KeyChange> changes) {
        return changes.stream()
                .anyMatch(it -> it.value().equals(change.value()) && !it.key().equals(change.key()));
    }

    /** A process without traffic of its own gets its values from another one. */
    private boolean isUndelivered(KeyChange change, DeliveryIndex deliveries) {
        var history = timeline.clients();
        return history.count(process, Kind.CONNECTION) > 0
                && history.isCompleteSince(process, change.at())
                && !deliveries.mayHaveRead(change)
                && deliveries.find(change).isEmpty();
    }
}
