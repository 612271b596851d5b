package turtlelab.labctl.teach.view.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.MetricSample;

/** A tracker of the client RPCs for which a node returned an error, read from its metrics. */
final class FailedRpcTracker {
    static final String METRIC = "grpc_server_handled_total";

    private final String node;
    private Optional<Map<String, Long>> before = Optional.empty();

    FailedRpcTracker(String node) {
        this.node = node;
    }

    /** The failures since the previous scrape; none for the first. */
    List<LabEvent.Moment> since(String metrics) {
        var now = count(metrics);
        var then = before.orElse(now);
        before = Optional.of(now);
        return now.keySet().stream()
                .flatMap(it -> toEvents(it, now.getOrDefault(it, 0L) - then.getOrDefault(it, 0L)))
                .toList();
    }

    private Stream<LabEvent.Moment> toEvents(String call, long count) {
        if (count <= 0) { // counters reset on a restart
            return Stream.empty();
        }
        var times = count == 1 ? "" : " (%d times)".formatted(count);
        var text = "%s returns an error: %s%s".formatted(node, call, times);
        return Stream.of(new LabEvent.Moment(LabEvent.Topic.CLIENT, Optional.of(node), text));
    }

    private static Map<String, Long> count(String metrics) {
        var counts = new TreeMap<String, Long>();
        for (var sample : MetricSample.parse(metrics, METRIC)) {
            var code = sample.label("grpc_code");
            var method = sample.label("grpc_method");
            if (sample.label("grpc_type").equals("unary")
                    && !code.equals("OK")
                    && !method.equals("Status")) { // the view's own polling
                counts.merge(method + ", " + code, (long) sample.value(), Long::sum);
            }
        }
        return counts;
    }
}
