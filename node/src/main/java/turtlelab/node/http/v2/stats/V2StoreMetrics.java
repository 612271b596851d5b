package turtlelab.node.http.v2.stats;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import turtlelab.node.http.v2.keys.ReadCounts;
import turtlelab.node.http.v2.watch.V2WatchHub;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Action;

/**
 * The {@code etcd_debugging_store_*} metrics of this member's v2 store. Read and write totals
 * include failures. Failures are also exported separately; etcd counts but never exports them.
 */
public final class V2StoreMetrics {
    private V2StoreMetrics() {}

    /** Registers the metrics. Call once. */
    public static void register(PrometheusRegistry registry, Replica replica, ReadCounts reads, V2WatchHub hub) {
        byAction(
                registry,
                "reads_total",
                "Total number of reads action by (get/getRecursive), local to this member.",
                sink -> {
                    sink.add("get", reads.plain().total());
                    sink.add("getRecursive", reads.recursive().total());
                });
        byAction(
                registry,
                "reads_failed_total",
                "Failed read actions by (get/getRecursive), local to this member.",
                sink -> {
                    sink.add("get", reads.plain().failures());
                    sink.add("getRecursive", reads.recursive().failures());
                });
        byAction(
                registry,
                "writes_total",
                "Total number of writes (e.g. set/compareAndDelete) seen by this member.",
                sink -> writes(replica, true, sink));
        byAction(
                registry,
                "writes_failed_total",
                "Failed write actions (e.g. set/compareAndDelete), seen by this member.",
                sink -> writes(replica, false, sink));
        counter(
                registry,
                "expires_total",
                "Total number of expired keys.",
                () -> replica.state().v2().counts().successes(V2Action.EXPIRE));
        counter(
                registry,
                "watch_requests_total",
                "Total number of incoming watch requests (new or reestablished).",
                hub::requests);
        GaugeWithCallback.builder()
                .name("etcd_debugging_store_watchers")
                .help("Count of currently active watchers.")
                .callback(sink -> sink.call(hub.watchers()))
                .register(registry);
    }

    /** A receiver of the count for each action. */
    private interface ActionSink {
        void add(String action, long count);
    }

    private static void writes(Replica replica, boolean successes, ActionSink sink) {
        var counts = replica.state().v2().counts();
        for (var action : V2Action.values()) {
            switch (action) {
                case SET, CREATE, UPDATE, DELETE, COMPARE_AND_SWAP, COMPARE_AND_DELETE ->
                    sink.add(action.wireName(), counts.failures(action) + (successes ? counts.successes(action) : 0));
                case GET, EXPIRE -> {}
            }
        }
    }

    private static void byAction(
            PrometheusRegistry registry, String name, String help, Consumer<ActionSink> collector) {
        CounterWithCallback.builder()
                .name("etcd_debugging_store_" + name)
                .help(help)
                .labelNames("action")
                .callback(sink -> collector.accept((action, count) -> sink.call((double) count, action)))
                .register(registry);
    }

    private static void counter(PrometheusRegistry registry, String name, String help, DoubleSupplier value) {
        CounterWithCallback.builder()
                .name("etcd_debugging_store_" + name)
                .help(help)
                .callback(sink -> sink.call(value.getAsDouble()))
                .register(registry);
    }
}
