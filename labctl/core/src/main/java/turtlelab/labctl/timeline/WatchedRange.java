package turtlelab.labctl.timeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * The successive watches of a process on one range of keys.
 *
 * @param calls their creations and ends in order, with at least one creation
 */
record WatchedRange(List<ClientCall> calls) {
    ClientCall first() {
        return calls.stream()
                .filter(it -> it.is(Kind.WATCH_CREATED))
                .findFirst()
                .orElseThrow();
    }

    KeyRange keys() {
        return first().event().keys().getFirst();
    }

    /** The nodes on which it was watched at this time. */
    List<String> nodesAt(Duration time) {
        var nodes = new ArrayList<String>();
        for (var call : calls) {
            if (call.isAfter(time)) {
                break;
            }
            if (call.is(Kind.WATCH_CREATED)) {
                nodes.add(call.node());
            } else {
                nodes.remove(call.node());
            }
        }
        return nodes;
    }

    /** The changes that its first watch would have reported if it had never ended. */
    List<KeyChange> select(List<KeyChange> changes) {
        var watch = first().event();
        return changes.stream()
                .filter(it -> it.revision() >= watch.revisions().first() && it.isCoveredBy(watch))
                .toList();
    }

    /** Whether the process had ended its watches by this time, and had not opened another. */
    boolean isClosedAt(Duration time) {
        return nodesAt(time).isEmpty()
                && latestAt(time).filter(it -> it.is(Kind.WATCH_CLOSED)).isPresent();
    }

    /** When the process ended its last watch; empty if it still has one, or has lost it. */
    Optional<Duration> closedAt() {
        return Optional.of(calls.getLast().at()).filter(this::isClosedAt);
    }

    Optional<ClientCall> latestAt(Duration time) {
        return calls.reversed().stream().filter(it -> !it.isAfter(time)).findFirst();
    }

    boolean wasOpenedBetween(Duration from, Duration to) {
        return calls.stream().anyMatch(it -> it.is(Kind.WATCH_CREATED) && it.isAfter(from) && !it.isAfter(to));
    }

    /** Whether it is one key with a lease. A candidate for a lock watches such a key only while it waits for it. */
    boolean isLockKey(List<KeyChange> changes) {
        return keys().coversOneKey() && changes.stream().anyMatch(it -> it.lease() != 0 && keys().contains(it.key()));
    }
}
