package turtlelab.labctl.view.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.base.Json;

/** A tracker of the client RPCs for which a node returned an error, read from its metrics. */
final class FailedRpcTracker {
    static final String METRIC = "grpc_server_handled_total";

    private static final Pattern COUNTER =
            Pattern.compile(METRIC + "\\{(.*grpc_type=\"unary\".*)} (\\S+)");
    private static final Pattern CODE = Pattern.compile("grpc_code=\"(\\w+)\"");
    private static final Pattern METHOD = Pattern.compile("grpc_method=\"(\\w+)\"");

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
        for (var line : metrics.lines().map(COUNTER::matcher).filter(Matcher::matches).toList()) {
            var code = label(CODE, line.group(1));
            var method = label(METHOD, line.group(1));
            if (!code.equals("OK") && !method.equals("Status")) { // the view's own polling
                long count = (long) Json.read(line.group(2)).asDouble();
                counts.merge(method + ", " + code, count, Long::sum);
            }
        }
        return counts;
    }

    private static String label(Pattern label, String labels) {
        return label.matcher(labels).results().findFirst().map(it -> it.group(1)).orElse("");
    }
}
