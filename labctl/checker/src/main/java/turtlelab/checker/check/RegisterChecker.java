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
import turtlelab.checker.result.AnomalyKind;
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
        int writerLine;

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
        var request = operation.request();
        if (reply.wrote() || !reply.succeeded()) {
            request.writes().forEach(it -> addWrite(it, operation, line));
        }
        if (request.verb() != OpRequest.Type.SERIALIZABLE
                && request.verb() != OpRequest.Type.READ_REWRITTEN
                && request.revision() == 0) {
            for (var pair : reply.seen()) {
                if (!OpRequest.isLockKey(pair.key())) {
                    zone(pair.key(), pair.value()).add(operation, line);
                }
            }
        }
    }

    /** This table has every value, so it also verifies for all checkers that they are unique. */
    private void addWrite(OpRequest.Write write, HistoryLine.Operation operation, int line) {
        var zone = zone(write.key(), write.deletes() ? " " + line : write.value());
        if (zone.writerLine != 0) {
            throw new UncheckableHistoryException(
                    line,
                    "'%s' repeats the value of line %d; every put must write a new value"
                            .formatted(write, zone.writerLine));
        }
        zone.writerLine = line;
        if (operation.reply().outcome() != OpReply.Outcome.FAILED) {
            zone.written = operation.at();
            zone.add(operation, line);
        }
    }

    private Zone zone(String key, String value) {
        return keys.computeIfAbsent(key, _ -> new HashMap<>()).computeIfAbsent(value, _ -> new Zone());
    }

    CheckResult result() {
        keys.forEach((key, zones) -> check(key, new ArrayList<>(zones.values())));
        return collector.result("values");
    }

    private void check(String key, List<Zone> zones) {
        zones.sort(Comparator.comparingLong(it -> it.firstEnd));
        var forward = new ArrayList<Zone>();
        zones.removeIf(it -> it.firstLine == 0 && it.lastLine == 0); // failed, and never read
        for (var zone : zones) {
            collector.countCase();
            int begun = SortedLists.countUpTo(forward, it -> it.firstEnd, zone.lastStart - 1);
            if (zone.firstEnd < zone.written) {
                var message = zone.writerLine != 0 && zone.written == Long.MAX_VALUE
                        ? "A value of %s was read, although its write was reported as failed."
                        : "A value of %s was read before any client had written it.";
                collector.violation(
                        AnomalyKind.UNWRITTEN_VALUE, message.formatted(key), zone.writerLine, zone.firstLine);
            } else if (begun > 0 && forward.get(begun - 1).lastStart > zone.firstEnd) {
                var old = forward.get(begun - 1);
                collector.violation(
                        AnomalyKind.OLD_VALUE,
                        "%s had one value, then another, and then the old one was read again.".formatted(key),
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
