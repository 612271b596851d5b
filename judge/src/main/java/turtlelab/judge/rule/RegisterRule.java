package turtlelab.judge.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.judge.history.Line;
import turtlelab.judge.history.Reply;
import turtlelab.judge.history.Request;
import turtlelab.judge.verdict.Promise;
import turtlelab.judge.verdict.Ruling;

/**
 * An independent checker of per-key linearizability that uses only values and times, not revisions or watches. With unique values no search is needed (Gibbons and Korach, "Testing shared memories", 1997): a key must hold a value from the first response that involves it to the last request that read it, and no other value fits into that zone. Reads of absent keys are ignored.
 */
final class RegisterRule {

    private final Docket docket = new Docket(Promise.REGISTERS);
    private final Map<String, Map<String, Zone>> keys = new TreeMap<>();

    /** The write of one value, and its reads. */
    private static final class Zone {
        long written = Long.MAX_VALUE;
        long firstEnd = Long.MAX_VALUE;
        long lastStart = Long.MIN_VALUE;
        int firstLine;
        int lastLine;

        void add(Line.Operation operation, int line) {
            if (operation.reply().answered() && operation.until() < firstEnd) {
                firstEnd = operation.until();
                firstLine = line;
            }
            if (operation.at() > lastStart) {
                lastStart = operation.at();
                lastLine = line;
            }
        }

        boolean lasts() {
            return firstEnd < lastStart;
        }
    }

    void take(Line.Operation operation, int line) {
        var reply = operation.reply();
        if (reply.wrote() || reply.outcome() == Reply.Outcome.UNKNOWN) {
            for (var write : operation.request().writes()) {
                var zone = zone(write.key(), write.deletes() ? " " + line : write.value());
                zone.written = operation.at();
                zone.add(operation, line);
            }
        }
        if (operation.request().verb() != Request.Verb.SERIALIZABLE) {
            for (var pair : reply.seen()) {
                if (!pair.key().startsWith(Request.LOCK)) {
                    zone(pair.key(), pair.value()).add(operation, line);
                }
            }
        }
    }

    private Zone zone(String key, String value) {
        return keys.computeIfAbsent(key, _ -> new HashMap<>())
                .computeIfAbsent(value, _ -> new Zone());
    }

    Ruling ruling() {
        keys.forEach((key, zones) -> check(key, new ArrayList<>(zones.values())));
        return docket.ruling("values");
    }

    private void check(String key, List<Zone> zones) {
        zones.sort(Comparator.comparingLong(it -> it.firstEnd));
        var lasting = new ArrayList<Zone>();
        for (var zone : zones) {
            docket.tried();
            int begun = Sorted.countUpTo(lasting, it -> it.firstEnd, zone.lastStart - 1);
            if (zone.firstEnd < zone.written) {
                docket.broken(
                        "A value of %s was read before any client had written it.".formatted(key),
                        zone.firstLine);
            } else if (begun > 0 && lasting.get(begun - 1).lastStart > zone.firstEnd) {
                var old = lasting.get(begun - 1);
                docket.broken(
                        "%s had one value, then another, and then the old one was read again."
                                .formatted(key),
                        old.firstLine,
                        zone.firstLine,
                        zone.lastLine,
                        old.lastLine);
            } else if (zone.lasts()) {
                lasting.add(zone);
            }
        }
    }
}
