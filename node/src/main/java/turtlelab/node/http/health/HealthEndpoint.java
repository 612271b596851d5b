package turtlelab.node.http.health;

import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.TimeSource;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.http.GoHttpErrors;
import turtlelab.node.http.metrics.MetricsEndpoint;
import turtlelab.node.replica.Outcome;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.alarm.Alarm;

/**
 * Whether this member can do its work: there is no alarm (but those that the asker excludes), a
 * leader is known, it has told the cluster its name (before that, etcd serves no clients at all),
 * and a linearizable read comes through in time. The healthy answer is etcd 3.4's to the byte; the
 * unhealthy one also tells the reason, as 3.5 does.
 */
public final class HealthEndpoint {

    /** Starts with the text that every etcd member returns during this alarm. */
    private static final String CORRUPT_REASON =
            "ALARM CORRUPT: the data of this member differ from those of the majority; replace it";

    private final Replica replica;
    private final Duration timeout;
    private final TimeSource time;
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /**
     * @param timeout the timeout of the linearizable read
     */
    public HealthEndpoint(Replica replica, Duration timeout, TimeSource time) {
        this.replica = replica;
        this.timeout = timeout;
        this.time = time;
    }

    /** Handles {@code GET /health}. */
    public void serve(Context request) {
        var reason = reason(request.queryParams("exclude"), "true".equals(request.queryParam("serializable")))
                .join();
        if (reason.isEmpty()) {
            successes.increment();
            request.contentType(GoHttpErrors.TYPE).result("{\"health\":\"true\"}");
        } else {
            failures.increment();
            GoHttpErrors.error(request, 503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}");
        }
    }

    /** Registers the counters of successful and failed checks. */
    public void addTo(MetricsEndpoint metrics) {
        metrics.counter("etcd_server_health_success", "The total number of successful health checks", successes::sum);
        metrics.counter("etcd_server_health_failures", "The total number of failed health checks", failures::sum);
    }

    /** Why this member is unhealthy; empty if it is healthy. Completes within the timeout. */
    CompletableFuture<String> reason(List<String> excluded, boolean serializable) {
        var gate = replica.maintenance().corruptionGate();
        if (gate.isCorrupt() && !excluded.contains(Alarm.CORRUPT.name())) {
            return CompletableFuture.completedFuture(CORRUPT_REASON);
        }
        for (var raised : replica.state().alarms()) {
            if (!excluded.contains(raised.alarm().name())) {
                return CompletableFuture.completedFuture("ALARM " + raised.alarm());
            }
        }
        if (serializable) {
            return CompletableFuture.completedFuture("");
        }
        if (!replica.status().hasLeader()) {
            return CompletableFuture.completedFuture("RAFT NO LEADER");
        }
        if (gate.isPending()) {
            return CompletableFuture.completedFuture("DATA NOT COMPARED YET");
        }
        if (!isStarted()) {
            return CompletableFuture.completedFuture("NOT PUBLISHED YET");
        }
        if (time.isSlowed()) { // a read would time out and clutter the live view
            return CompletableFuture.completedFuture("");
        }
        return replica.readIndex()
                .thenApply(point -> point.confirmed() ? "" : reason(point))
                .completeOnTimeout("RANGE ERROR:context deadline exceeded", timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether the cluster lists this member as started, as membership changes require. */
    private boolean isStarted() {
        var members = replica.state().members();
        return members.find(replica.self()).filter(MemberInfo::started).isPresent();
    }

    private static String reason(Outcome.ReadIndex point) {
        return point.refusal()
                .map(refusal -> refusal == RaftRefusal.NO_LEADER ? "RAFT NO LEADER" : refusal.name())
                .orElse("RANGE ERROR:etcdserver: request timed out");
    }
}
