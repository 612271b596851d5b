package turtlelab.classroom.view.source;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.base.ChangeWaiter;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.event.NodeListener;
import turtlelab.labctl.fault.event.PollerGroup;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.ExitError;

/**
 * The view's listener and pollers for one node. Polls run after a change, and regularly only for a node that reports
 * none, such as etcd. They never request {@code /health}: that is a quorum read, and in etcd a log entry, so the view
 * would show its own traffic.
 */
final class NodeWatcher implements NodeListener.WithStatus {
    private static final Duration FAST_POLL = Duration.ofMillis(140);
    private static final Duration IDLE_POLL = Duration.ofMillis(500);
    private static final Duration SLOW_POLL = Duration.ofMillis(900);
    private static final Duration RARE_POLL = Duration.ofSeconds(3);

    private final Supplier<LiveLab> lab;
    private final NodeSpec node;
    private final LabChanges changes;
    private final BooleanSupplier isRead;
    private final Map<Long, String> names;
    private final ClusterLabels clusters;
    private final NodeHealthTracker health;
    private final PollerGroup pollers;
    private final MetricsPoller metrics;
    private final ChangeWaiter statusWaiter;
    private final ChangeWaiter processWaiter;
    private final Consumer<List<LabEvent>> listener;
    private Optional<String> exitError = Optional.empty();

    private boolean hasFailed;

    /**
     * What the watchers of a lab's nodes share.
     *
     * @param names member names by ID
     * @param isRead whether a page shows the lab
     */
    record Shared(
            Supplier<LiveLab> lab,
            Map<Long, String> names,
            ClusterLabels clusters,
            LabChanges changes,
            BooleanSupplier isRead,
            Consumer<List<LabEvent>> listener) {}

    /** Starts polling. */
    NodeWatcher(Shared shared, NodeSpec node) {
        this.node = node;
        lab = shared.lab();
        names = shared.names();
        clusters = shared.clusters();
        changes = shared.changes();
        isRead = shared.isRead();
        listener = shared.listener();
        health = new NodeHealthTracker(node.name(), lab.get().time(), listener);
        metrics = new MetricsPoller(shared, node, health);
        pollers = new PollerGroup(lab.get().time());
        statusWaiter = new ChangeWaiter(changes.any(), lab.get().time());
        processWaiter = new ChangeWaiter(changes.setup(), lab.get().time());
        pollers.addOnChange("metrics", changes.any(), MetricsPoller.INTERVAL, metrics::sample);
        pollers.add("failures", metrics::awaitFailures);
        pollers.addOnChange("exit", changes.setup(), RARE_POLL, this::announceExitError);
    }

    /** Signals that the Raft inspector has counted failed RPCs. */
    void signalFailures() {
        metrics.signalFailures();
    }

    NodeHealthTracker health() {
        return health;
    }

    @Override
    public void awaitStatusPoll() throws InterruptedException {
        statusWaiter.await(health.hasInspector() ? SLOW_POLL : FAST_POLL, statusInterval());
    }

    @Override
    public void onStatusRequest() {
        health.onRequest();
    }

    @Override
    public void onStatus(Optional<NodeStatus> status) {
        status.ifPresentOrElse(this::publish, health::onNoResponse);
        if (status.isEmpty() != hasFailed) { // its process has probably ended or started
            hasFailed = status.isEmpty();
            changes.signalSetup();
        }
    }

    private Duration statusInterval() {
        if (health.hasInspector()) {
            return ChangeWaiter.RESYNC_INTERVAL;
        }
        return isRead.getAsBoolean() && !health.isAbsent() ? IDLE_POLL : RARE_POLL;
    }

    private void publish(NodeStatus status) {
        names.put(status.memberId(), node.name());
        clusters.label(node.name(), status).ifPresent(it -> listener.accept(List.of(it)));
        var leader = status.isLeader()
                ? node.name()
                : names.getOrDefault(status.leader(), Long.toHexString(status.leader()));
        health.onStatus(status, status.knowsALeader() ? Optional.of(leader) : Optional.empty());
    }

    private Duration announceExitError() {
        try {
            var error = health.isStopped()
                    ? new ClusterProbe(lab.get()).readExitError(node).map(ExitError::message)
                    : Optional.<String>empty();
            if (error.isPresent() && !error.equals(exitError)) {
                var text = "%s exited with an error: %s".formatted(node.name(), error.get());
                listener.accept(List.of(new LabEvent.Moment(LabEvent.Topic.NOTE, Optional.of(node.name()), text)));
            }
            exitError = error;
        } catch (LabException _) {
            health.onMachineLost();
        }
        return ChangeWaiter.RESYNC_INTERVAL;
    }

    /** Finding a process in a container or on a machine is expensive. */
    @Override
    public void awaitProcessPoll() throws InterruptedException {
        processWaiter.await(
                lab.get().driver().hasInstalledDaemon() ? SLOW_POLL : FAST_POLL,
                health.hasInspector() ? ChangeWaiter.RESYNC_INTERVAL : RARE_POLL);
    }

    @Override
    public void onProcess(Optional<NodeProcess> process) {
        health.onProcess(process);
    }

    @Override
    public void onMachineLost() {
        health.onMachineLost();
    }

    @Override
    public void close() {
        pollers.close();
    }
}
