package turtlelab.classroom.view.source;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.metrics.RpcCounters;
import turtlelab.common.base.ChangeSignal;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertStatus;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LiveLab;

/** The reader of one node's metrics, for the view's graphs and its client errors. */
final class MetricsPoller {
    static final Duration INTERVAL = Duration.ofSeconds(3);

    private static final Duration FAILURES_INTERVAL = Duration.ofMillis(900);

    private final NodeWatcher.Shared shared;
    private final NodeSpec node;
    private final NodeHealthTracker health;
    private final MetricsSampler sampler;
    private final FailedRpcTracker failures;
    private final ChangeSignal.Listener changes;
    private final Semaphore newFailures = new Semaphore(0);
    private Optional<LabEvent> lastSample = Optional.empty();
    private long sampledStateTime;

    MetricsPoller(NodeWatcher.Shared shared, NodeSpec node, NodeHealthTracker health) {
        this.shared = shared;
        this.node = node;
        this.health = health;
        sampler = new MetricsSampler(node.name());
        failures = new FailedRpcTracker(node.name());
        changes = shared.changes().any().listen();
    }

    /** Publishes a sample. An idle node is not asked, since its values are still the same. */
    Duration sample() throws InterruptedException {
        if (health.isAbsent()) {
            publishFigures("");
            return ChangeWaiter.RESYNC_INTERVAL;
        }
        long stateTime = readStateTime();
        boolean isIdle = !changes.await(Duration.ZERO)
                && health.hasInspector()
                && stateTime != 0
                && stateTime == sampledStateTime;
        sampledStateTime = stateTime;
        if (isIdle && lastSample.orElse(null) instanceof LabEvent.Metrics last) {
            lastSample = Optional.of(
                    new LabEvent.Metrics(node.name(), Optional.empty(), last.leaderChanges(), last.dbBytes()));
        } else {
            lastSample = scrape();
        }
        lastSample.ifPresent(it -> shared.listener().accept(List.of(it)));
        return shared.isRead().getAsBoolean() ? INTERVAL : ChangeWaiter.RESYNC_INTERVAL;
    }

    /** When turtled's state file was written, which a defragmentation does without Raft; 0 if that is unknown. */
    private long readStateTime() {
        var lab = shared.lab().get();
        if (!lab.hasLocalFiles(node)) {
            return 0;
        }
        var data = lab.placement(node).data().onHost();
        return data.resolve("member/state.mv").toFile().lastModified();
    }

    /** Without an inspector nothing signals failures, so the same scrape counts them. */
    private Optional<LabEvent> scrape() {
        boolean countsFailures = !health.hasInspector();
        var wanted = new ArrayList<>(MetricsSampler.METRICS);
        if (countsFailures) {
            wanted.add(RpcCounters.METRIC);
        }
        var metrics = shared.lab().get().client(node).metrics(wanted).toOptional();
        if (countsFailures) {
            metrics.ifPresent(this::publishFailures);
        }
        publishFigures(metrics.orElse(""));
        return metrics.flatMap(sampler::sample);
    }

    /** etcd does not show its log entries, so the page has a table of these figures in their place. */
    private void publishFigures(String metrics) {
        var lab = shared.lab().get();
        if (lab.spec().engine() == Engine.ETCD) {
            var figures = sampler.toFigures(metrics, health.status(), lab.spec().tls(), readExpiry(lab));
            shared.listener().accept(List.of(figures));
        }
    }

    /** It reads the authority's copies, since a command on every machine at every sample would slow them down. */
    private Optional<Long> readExpiry(LiveLab lab) {
        if (!lab.spec().tls()) {
            return Optional.empty();
        }
        return lab.certificates(node).subjects().stream()
                .flatMap(it -> CertStatus.of(lab.authority(), it).info().stream())
                .map(it -> it.notAfter().toEpochMilli())
                .min(Long::compare);
    }

    /** Signals that the Raft inspector has counted failed RPCs. Any thread. */
    void signalFailures() {
        newFailures.release();
    }

    /** Reports the first failure at once, and later ones in batches. It runs on a second thread. */
    Duration awaitFailures() throws InterruptedException {
        if (!newFailures.tryAcquire(1, TimeUnit.MINUTES)) {
            return Duration.ZERO;
        }
        newFailures.drainPermits();
        var metrics =
                shared.lab().get().client(node).metrics(RpcCounters.METRIC).toOptional();
        if (metrics.isPresent()) {
            publishFailures(metrics.get());
        } else if (health.hasInspector()) {
            signalFailures();
        }
        return FAILURES_INTERVAL;
    }

    private synchronized void publishFailures(String metrics) {
        shared.listener().accept(List.copyOf(failures.since(metrics)));
    }
}
