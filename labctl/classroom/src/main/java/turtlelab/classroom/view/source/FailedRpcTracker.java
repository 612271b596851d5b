package turtlelab.classroom.view.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.metrics.RpcCounters;

/** A tracker of the client RPCs for which a node returned an error, read from its metrics. */
final class FailedRpcTracker {
    private final String node;
    private final RpcCounters counters = new RpcCounters();

    FailedRpcTracker(String node) {
        this.node = node;
    }

    /** The failures since the previous scrape; none for the first. */
    List<LabEvent.Moment> since(String metrics) {
        var events = new ArrayList<LabEvent.Moment>();
        counters.countNew(metrics).forEach((rpc, count) -> {
            // Status is the view's own polling.
            if (rpc.isUnary() && !rpc.isOk() && !rpc.method().equals("Status")) {
                var times = count == 1 ? "" : " (%d times)".formatted(count);
                var text = "%s fails a %s request: %s%s".formatted(node, rpc.method(), explain(rpc.code()), times);
                events.add(new LabEvent.Moment(LabEvent.Topic.CLIENT, Optional.of(node), text));
            }
        });
        return events;
    }

    /** Metrics have only the gRPC code; the client has the message. */
    private static String explain(String code) {
        return switch (code) {
            case "Unavailable" -> "no leader, or a timeout";
            case "Canceled", "DeadlineExceeded" -> "the client gave up";
            case "ResourceExhausted" -> "a quota or limit is reached";
            case "PermissionDenied", "Unauthenticated" -> "not allowed";
            case "OutOfRange" -> "no such revision";
            case "Unknown" -> "it ended without a result";
            default -> "gRPC code " + code;
        };
    }
}
