package turtlelab.node.http.v2.keys;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.node.base.LongCounter;
import turtlelab.node.http.metrics.MetricsEndpoint;

/**
 * Counters of valid, authorized v2 key requests and their failures, exported as {@code
 * etcd_http_…}. Thread-safe.
 */
public final class RequestCounts {
    private static final int FIRST_FAILURE = 400;

    private final Map<String, LongCounter> received = new ConcurrentHashMap<>();
    private final Map<Failure, LongCounter> failed = new ConcurrentHashMap<>();

    private record Failure(String method, int status) {}

    void received(String method) {
        received.computeIfAbsent(method, _ -> new LongCounter()).increment();
    }

    /** Counts the reply if it is a failure, and returns it. */
    KeysReply completed(String method, KeysReply reply) {
        if (reply.status() >= FIRST_FAILURE) {
            failed.computeIfAbsent(new Failure(method, reply.status()), _ -> new LongCounter())
                    .increment();
        }
        return reply;
    }

    /** Registers the metrics. Call once. */
    public void addTo(MetricsEndpoint metrics) {
        metrics.counters(
                "etcd_http_received_total",
                "Counter of requests received into the system (successfully parsed and authd).",
                values -> received.forEach((method, count) -> values.call((double) count.sum(), method)),
                "method");
        metrics.counters(
                "etcd_http_failed_total",
                "Counter of handle failures of requests (non-watches),"
                        + " by method (GET/PUT etc.) and code (400, 500 etc.).",
                values -> failed.forEach(
                        (it, count) -> values.call((double) count.sum(), it.method, Integer.toString(it.status))),
                "method",
                "code");
    }
}
