package turtlelab.classroom.incident.canary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import turtlelab.classroom.command.RequestType;
import turtlelab.classroom.metrics.RpcCounters;

/** A detector of the mutating requests that one node serves, from any client. Not thread-safe. */
final class ChangeDetector {

    private static final int MAX_PER_METHOD = 100;
    private static final String ALARM = "Alarm";

    /** The canary writes the shop's orders with transactions, so these are not the participant's. */
    private static final String TXN = "Txn";

    private final String node;
    private final Predicate<String> hasDisarmed;
    private final RpcCounters counters = new RpcCounters();
    private long lastScrape;

    /**
     * Creates a detector.
     *
     * @param hasDisarmed whether a node has newly disarmed an alarm: the counter of Alarm also
     *     rises for `alarm list`
     */
    ChangeDetector(String node, Predicate<String> hasDisarmed) {
        this.node = node;
        this.hasDisarmed = hasDisarmed;
    }

    /**
     * The changes since the previous scrape, given this one's start and end; none for the first.
     */
    List<ServedChange> since(String metrics, long began, long ended) {
        if (!metrics.contains(RpcCounters.METRIC)) {
            return List.of();
        }
        var counts = new HashMap<String, Long>();
        counters.countNew(metrics).forEach((rpc, count) -> {
            if (rpc.isOk()) {
                counts.put(rpc.method(), count);
            }
        });
        long from = lastScrape;
        lastScrape = began;
        var verbs = verbs(counts);
        return verbs.stream().map(it -> new ServedChange(from, ended, node, it)).toList();
    }

    private List<String> verbs(Map<String, Long> counts) {
        var verbs = new ArrayList<String>();
        for (var type : RequestType.ALL) {
            if (type.effect().isChange() && !type.method().equals(TXN)) {
                int count = Math.clamp(counts.getOrDefault(type.method(), 0L), 0, MAX_PER_METHOD);
                verbs.addAll(Collections.nCopies(count, type.verb()));
            }
        }
        if (counts.getOrDefault(ALARM, 0L) > 0 && hasDisarmed.test(node)) {
            verbs.add("alarm disarm");
        }
        return verbs;
    }
}
