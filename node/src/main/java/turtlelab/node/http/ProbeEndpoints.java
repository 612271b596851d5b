package turtlelab.node.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.alarm.Alarm;

/**
 * The liveness and readiness probes {@code /livez} and {@code /readyz}, as in etcd since 3.4.29 and
 * 3.5.11. Each check also has its own path; {@code exclude} and {@code allowlist} select checks,
 * and {@code verbose} lists their results.
 */
final class ProbeEndpoints {
    private final Replica replica;
    private final Duration timeout;
    private final Gauge lastResults;
    private final Counter results;

    /** One check: empty when it passes, else why not. */
    private interface Check extends Callable<Optional<String>> {
        @Override
        Optional<String> call() throws InterruptedException;
    }

    ProbeEndpoints(Replica replica, Duration timeout, PrometheusRegistry registry) {
        this.lastResults = Gauge.builder()
                .name("etcd_server_healthcheck")
                .help("1 if the check last passed.")
                .labelNames("type", "name")
                .register(registry);
        this.results = Counter.builder()
                .name("etcd_server_healthchecks_total")
                .help("Checks by result.")
                .labelNames("type", "name", "status")
                .register(registry);
        this.replica = replica;
        this.timeout = timeout;
    }

    void addTo(RoutesConfig routes) {
        add(routes, "/livez", new TreeMap<>(Map.of("serializable_read", this::serializableRead)));
        add(
                routes,
                "/readyz",
                new TreeMap<>(Map.of(
                        "data_corruption", this::dataCorruption,
                        "linearizable_read", this::linearizableRead,
                        "non_learner", this::nonLearner,
                        "serializable_read", this::serializableRead)));
    }

    private void add(RoutesConfig routes, String path, SequencedMap<String, Check> checks) {
        HttpApi.getOnly(routes, path, request -> serve(request, path, chosen(request, checks)));
        checks.forEach((name, check) -> HttpApi.getOnly(
                routes, path + "/" + name, request -> serve(request, path, new TreeMap<>(Map.of(name, check)))));
    }

    private static SequencedMap<String, Check> chosen(Context request, SequencedMap<String, Check> all) {
        var chosen = new TreeMap<>(all);
        var allowed = request.queryParams("allowlist");
        if (!allowed.isEmpty()) {
            chosen.keySet().retainAll(allowed);
        }
        List.copyOf(request.queryParams("exclude")).forEach(chosen::remove);
        return chosen;
    }

    private void serve(Context request, String path, SequencedMap<String, Check> checks) throws InterruptedException {
        var report = new StringBuilder();
        var failed = false;
        for (var check : checks.entrySet()) {
            var reason = check.getValue().call();
            failed |= reason.isPresent();
            var type = path.substring(1);
            lastResults.labelValues(type, check.getKey()).set(reason.isPresent() ? 0 : 1);
            results.labelValues(type, check.getKey(), reason.isPresent() ? "error" : "success")
                    .inc();
            report.append(reason.isPresent() ? "[-]" : "[+]").append(check.getKey());
            report.append(reason.map(why -> " failed: " + why).orElse(" ok")).append('\n');
        }
        if (failed) {
            GoHttpErrors.error(request, 503, report + path.substring(1) + " check failed");
            return;
        }
        var verbose = request.queryParam("verbose") != null;
        request.contentType("text/plain; charset=utf-8").result(verbose ? report + "ok\n" : "ok\n");
    }

    /** Local state can be read: the process is alive. */
    private Optional<String> serializableRead() {
        return replica.state().kv().revision() > 0 ? Optional.empty() : Optional.of("RANGE ERROR: no revision");
    }

    private Optional<String> linearizableRead() throws InterruptedException {
        if (!replica.status().hasLeader()) {
            return Optional.of("RANGE ERROR: no leader");
        }
        try {
            var readIndex = replica.readIndex().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return readIndex.confirmed()
                    ? Optional.empty()
                    : Optional.of("RANGE ERROR: " + EtcdError.of(readIndex).text());
        } catch (TimeoutException _) {
            return Optional.of("RANGE ERROR: context deadline exceeded");
        } catch (ExecutionException e) {
            throw new IllegalStateException("ReadIndex failed unexpectedly", e);
        }
    }

    private Optional<String> dataCorruption() {
        return replica.state().alarms().stream().anyMatch(one -> one.alarm() == Alarm.CORRUPT)
                ? Optional.of("alarm activated: CORRUPT")
                : Optional.empty();
    }

    private Optional<String> nonLearner() {
        return replica.status().role() == RaftRole.LEARNER
                ? Optional.of("not supported for learner")
                : Optional.empty();
    }
}
