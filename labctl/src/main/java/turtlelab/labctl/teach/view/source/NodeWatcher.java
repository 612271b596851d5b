package turtlelab.labctl.teach.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.slowmotion.PollBackoff;
import turtlelab.labctl.teach.RpcCounters;

/**
 * The pollers for one node. They never request {@code /health}: that is a quorum read, and in etcd
 * a log entry, so the view would show its own traffic.
 */
final class NodeWatcher implements AutoCloseable {
    private static final Duration FAST_POLL = Duration.ofMillis(140);
    private static final Duration STALENESS_POLL = Duration.ofMillis(250);
    private static final Duration SLOW_POLL = Duration.ofMillis(900);
    private static final Duration METRICS_POLL = Duration.ofSeconds(3);

    /** Finding a remote process is expensive. */
    private static final PollBackoff PROCESS_POLL = new PollBackoff(FAST_POLL, METRICS_POLL);

    private final Supplier<LiveLab> lab;
    private final NodeSpec node;
    private final Map<Long, String> names;
    private final ClusterLabels clusters;
    private final NodeHealthTracker health;
    private final PollerGroup pollers;
    private final FailedRpcTracker failures;
    private final Consumer<List<LabEvent>> listener;
    private final Semaphore newFailures = new Semaphore(0);
    private Optional<String> exitError = Optional.empty();

    /**
     * Starts polling.
     *
     * @param names member names by ID, shared by all watchers
     */
    NodeWatcher(
            Supplier<LiveLab> lab,
            NodeSpec node,
            Map<Long, String> names,
            ClusterLabels clusters,
            Consumer<List<LabEvent>> listener) {
        this.lab = lab;
        this.node = node;
        this.names = names;
        this.clusters = clusters;
        health = new NodeHealthTracker(node.name(), lab.get().time(), listener);
        pollers = new PollerGroup(lab.get().time());
        this.listener = listener;
        failures = new FailedRpcTracker(node.name());
        pollers.add("status", this::pollStatus);
        pollers.add("process", this::findProcess);
        pollers.add("staleness", () -> {
            health.report();
            return STALENESS_POLL;
        });
        var sampler = new MetricsSampler(node.name());
        pollers.add("metrics", () -> pollMetrics(sampler));
        pollers.add("failures", this::awaitFailures);
        pollers.add("exit", this::announceExitError);
    }

    /** Signals that the Raft inspector has counted failed RPCs. */
    void signalFailures() {
        newFailures.release();
    }

    private Duration pollMetrics(MetricsSampler sampler) {
        if (!health.hasInspector()) {
            signalFailures();
        }
        lab.get()
                .client(node)
                .metrics(MetricsSampler.METRICS)
                .toOptional()
                .flatMap(sampler::sample)
                .ifPresent(it -> listener.accept(List.of(it)));
        return METRICS_POLL;
    }

    /** Reports the first failure at once, and later ones in batches. */
    private Duration awaitFailures() throws InterruptedException {
        if (!newFailures.tryAcquire(1, TimeUnit.MINUTES)) {
            return Duration.ZERO;
        }
        newFailures.drainPermits();
        var metrics = lab.get().client(node).metrics(RpcCounters.METRIC).toOptional();
        metrics.ifPresentOrElse(it -> listener.accept(List.copyOf(failures.since(it))), this::signalFailures);
        return SLOW_POLL;
    }

    NodeHealthTracker health() {
        return health;
    }

    private Duration pollStatus() {
        lab.get().client(node).status().toOptional().ifPresentOrElse(this::onStatus, health::onNoResponse);
        return !health.hasInspector() ? FAST_POLL : SLOW_POLL;
    }

    private void onStatus(NodeStatus status) {
        names.put(status.memberId(), node.name());
        clusters.label(node.name(), status).ifPresent(it -> listener.accept(List.of(it)));
        var leader = status.isLeader()
                ? node.name()
                : names.getOrDefault(status.leader(), Long.toHexString(status.leader()));
        health.onStatus(status, status.knowsALeader() ? Optional.of(leader) : Optional.empty());
    }

    private Duration announceExitError() {
        try {
            var error = health.isStopped() ? LabProvider.of(lab.get()).readExitError(node) : Optional.<String>empty();
            if (error.isPresent() && !error.equals(exitError)) {
                var text = "%s exited with an error: %s".formatted(node.name(), error.get());
                listener.accept(List.of(new LabEvent.Moment(LabEvent.Topic.NOTE, Optional.of(node.name()), text)));
            }
            exitError = error;
        } catch (LabException _) {
            health.onMachineLost();
        }
        return METRICS_POLL;
    }

    private Duration findProcess() {
        var time = lab.get().time();
        long begin = time.nanos();
        try {
            health.onProcess(EndpointOwner.of(lab.get(), node).process());
        } catch (LabException _) {
            health.onMachineLost();
        }
        return PROCESS_POLL.after(time.since(begin));
    }

    @Override
    public void close() {
        pollers.close();
    }
}
