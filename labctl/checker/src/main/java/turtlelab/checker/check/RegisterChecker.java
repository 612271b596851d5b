package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.checker.history.HistoryLine;
import turtlelab.checker.history.OpReply;
import turtlelab.checker.history.OpRequest;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Guarantee;

/**
 * An independent checker of per-key linearizability that uses only values and times, not revisions
 * or watches. With unique values no search is needed (Gibbons and Korach, "Testing shared
 * memories", 1997): a key must hold a value from the first response that involves it to the last
 * request that read it, and no other value fits into that zone. Reads of absent keys are ignored.
 */
final class RegisterChecker {

    private final ViolationCollector collector = new ViolationCollector(Guarantee.REGISTERS);
    private final Map<String, Map<String, Zone>> keys = new TreeMap<>();

    /** The write of one value, and its reads. */
    private static final class Zone {
        long written = Long.MAX_VALUE;
        long firstEnd = Long.MAX_VALUE;
        long lastStart = Long.MIN_VALUE;
        int firstLine;
        int lastLine;

        void add(HistoryLine.Operation operation, int line) {
            if (operation.reply().succeeded() && operation.until() < firstEnd) {
                firstEnd = operation.until();
                firstLine = line;
            }
            if (operation.at() > lastStart) {
                lastStart = operation.at();
                lastLine = line;
            }
        }

        boolean isForward() {
            return firstEnd < lastStart;
        }
    }

    void accept(HistoryLine.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.wrote() || reply.outcome() == OpReply.Outcome.UNKNOWN) {
            for (var write : operation.request().writes()) {
                var zone = zone(write.key(), write.deletes() ? " " + line : write.value());
                zone.written = operation.at();
                zone.add(operation, line);
            }
        }
        if (operation.request().verb() != OpRequest.Type.SERIALIZABLE) {
            for (var pair : reply.seen()) {
                if (!pair.key().startsWith(OpRequest.LOCK)) {
                    zone(pair.key(), pair.value()).add(operation, line);
                }
            }
        }
    }

    private Zone zone(String key, String value) {
        return keys.computeIfAbsent(key, _ -> new HashMap<>())
                .computeIfAbsent(value, _ -> new Zone());
    }

    CheckResult result() {
        keys.forEach((key, zones) -> check(key, new ArrayList<>(zones.values())));
        return collector.result("values");
    }

    private void check(String key, List<Zone> zones) {
        zones.sort(Comparator.comparingLong(it -> it.firstEnd));
        var forward = new ArrayList<Zone>();
        for (var zone : zones) {
            collector.countCase();
            int begun = SortedLists.countUpTo(forward, it -> it.firstEnd, zone.lastStart - 1);
            if (zone.firstEnd < zone.written) {
                collector.violation(
                        "A value of %s was read before any client had written it.".formatted(key),
                        zone.firstLine);
            } else if (begun > 0 && forward.get(begun - 1).lastStart > zone.firstEnd) {
                var old = forward.get(begun - 1);
                collector.violation(
                        "%s had one value, then another, and then the old one was read again."
                                .formatted(key),
                        old.firstLine,
                        zone.firstLine,
                        zone.lastLine,
                        old.lastLine);
            } else if (zone.isForward()) {
                forward.add(zone);
            }
        }
    }
}
