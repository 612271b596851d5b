package turtlelab.labctl.teach.canary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import turtlelab.labctl.teach.RpcCounters;

/** A detector of the mutating requests that one node serves, from any client. Not thread-safe. */
final class ChangeDetector {

    private static final int MAX_PER_METHOD = 100;
    private static final String ALARM = "Alarm";

    /**
     * Methods and their etcdctl subcommands, in the order of a typical repair. Txn is the shop's.
     */
    private static final List<Map.Entry<String, String>> VERBS = List.of(
            Map.entry("Put", "put"),
            Map.entry("DeleteRange", "del"),
            Map.entry("LeaseGrant", "lease grant"),
            Map.entry("LeaseRevoke", "lease revoke"),
            Map.entry("Compact", "compaction"),
            Map.entry("Defragment", "defrag"),
            Map.entry("MoveLeader", "move-leader"),
            Map.entry("MemberRemove", "member remove"),
            Map.entry("MemberAdd", "member add"),
            Map.entry("MemberUpdate", "member update"),
            Map.entry("MemberPromote", "member promote"));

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
        for (var verb : VERBS) {
            int count = Math.clamp(counts.getOrDefault(verb.getKey(), 0L), 0, MAX_PER_METHOD);
            verbs.addAll(Collections.nCopies(count, verb.getValue()));
        }
        if (counts.getOrDefault(ALARM, 0L) > 0 && hasDisarmed.test(node)) {
            verbs.add("alarm disarm");
        }
        return verbs;
    }
}
