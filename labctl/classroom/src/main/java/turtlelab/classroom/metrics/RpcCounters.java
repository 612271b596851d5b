package turtlelab.classroom.metrics;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.common.client.MetricSample;

/**
 * A reader of the RPCs that one node has served, from the counters that etcd and turtled share. Not
 * thread-safe.
 */
public final class RpcCounters {
    public static final String METRIC = "grpc_server_handled_total";

    private Map<Rpc, Long> before = Map.of();

    /** A kind of finished RPC, with its gRPC status. */
    public record Rpc(String method, String code, boolean isUnary) {
        public boolean isOk() {
            return code.equals("OK");
        }
    }

    /** The RPCs since the previous scrape that had counters; none for the first. */
    public Map<Rpc, Long> countNew(String metrics) {
        var now = new TreeMap<Rpc, Long>(Comparator.comparing(Rpc::method).thenComparing(Rpc::code));
        for (var sample : MetricSample.parse(metrics, METRIC)) {
            var rpc = new Rpc(
                    sample.label("grpc_method"),
                    sample.label("grpc_code"),
                    sample.label("grpc_type").equals("unary"));
            now.merge(rpc, (long) sample.value(), Long::sum);
        }
        if (now.isEmpty()) {
            return Map.of();
        }
        var added = new TreeMap<>(now);
        before.forEach((rpc, count) -> added.merge(rpc, -count, Long::sum));
        boolean isFirst = before.isEmpty();
        boolean hasRestarted = added.values().stream().anyMatch(it -> it < 0);
        before = Map.copyOf(now);
        var counts = hasRestarted ? now : added;
        counts.values().removeIf(it -> isFirst || it == 0);
        return counts;
    }
}
