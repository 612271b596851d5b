package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import turtlelab.common.base.Deadline;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDiagnosis;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A poller that waits until nodes are healthy. A healthy node has served a linearizable read and
 * published its name. Two healthy rounds are required, so that every node knows all names. It fails
 * at the deadline, or at once when a daemon dies.
 */
public final class HealthWaiter {

    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);
    private static final int ROUNDS = 2;
    private static final String SLOWED = "time is slowed, so labctl does not wait for a leader: see `labctl time`";
    private static final int LOG_LINES = 15;
    private static final Set<NodeHealth> EXITED =
            Set.of(NodeHealth.STOPPED, NodeHealth.UNPROVISIONED, NodeHealth.REMOVED);
    private static final Set<NodeHealth> RESPONDING = Set.of(NodeHealth.HEALTHY, NodeHealth.UNHEALTHY);

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /** Thrown if a node exits or is not healthy in time, so that a caller can add what it knows of the cause. */
    public static final class NotHealthyException extends LabException {
        private static final long serialVersionUID = 1;

        private NotHealthyException(Kind kind, String message) {
            super(kind, message);
        }
    }

    public HealthWaiter(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /**
     * Waits for these launched nodes. A node that exits because it is not a member is reported with
     * the fix, and the wait continues for the others.
     *
     * @throws LabException if one dies or they are not healthy in time, with the reason and the log
     *     locations
     */
    public void await(List<NodeSpec> nodes) throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        var comparisonInterval = lab.driver().requestTimeout().multipliedBy(4);
        var nextComparison = Deadline.in(comparisonInterval, lab.time());
        var awaited = nodes;
        int rounds = 0;
        while (rounds < ROUNDS) {
            long start = lab.time().nanos();
            var probe = probe(awaited);
            probe.reports().forEach(this::showProgress);
            awaited = running(probe);
            if (probe.allHealthy()) {
                rounds++;
                continue;
            }
            if (isSlowed(probe)) {
                progress.note(SLOWED);
                break;
            }
            rounds = 0;
            if (deadline.isOver() || nextComparison.isOver()) { // no amount of waiting joins separate clusters
                LabDiagnosis.requireOneCluster(lab, new ClusterProbe(lab).settleRoles());
                nextComparison = Deadline.in(comparisonInterval, lab.time());
            }
            if (deadline.isOver()) {
                throw timedOut(probe);
            }
            lab.time().pause(pollInterval(lab.time().since(start), lab.driver().reservesAddresses()));
        }
        for (var node : awaited) {
            awaitRelay(node);
        }
    }

    /**
     * Whether all nodes respond but time is slowed, so an election could take indefinitely long.
     */
    private boolean isSlowed(LabStatus probe) {
        return probe.reports().stream().allMatch(it -> RESPONDING.contains(it.health()))
                && lab.faultDaemon().pace() != ClockSpeed.FULL;
    }

    /**
     * A single node is healthy without the relay, but a joining etcd gives up on the first refused
     * connection.
     */
    private void awaitRelay(NodeSpec node) throws InterruptedException {

        BooleanSupplier isOver = () -> !lab.faultDaemon().isRelayPortClosed(node, lab.placement(node))
                || lab.process(node).isEmpty();
        if (!Deadline.in(timeout, lab.time()).await(MIN_INTERVAL, isOver)) {
            throw LabException.unavailable("the relay did not open the peer port of %s: see %s"
                    .formatted(node.name(), lab.faultDaemon().log()));
        }
    }

    /**
     * A probe over ssh takes CPU from starting daemons, so machines get a pause as long as the
     * probe. Elsewhere a probe is slow only because the node held its response until it had a
     * leader.
     */
    static Duration pollInterval(Duration probe, boolean atMachines) {
        if (!atMachines || probe.compareTo(MIN_INTERVAL) < 0) {
            return MIN_INTERVAL;
        }
        return probe.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : probe;
    }

    /**
     * If all report healthy, also checks their processes: another process may be responding on the
     * address of a daemon that failed to bind it.
     */
    private LabStatus probe(List<NodeSpec> nodes) throws InterruptedException {
        var reported = new ClusterProbe(lab).probeHealth(nodes);
        boolean certain = !reported.allHealthy() || lab.driver().reservesAddresses();
        return certain ? reported : new ClusterProbe(lab).checkProcesses(reported);
    }

    private void showProgress(NodeReport report) {
        var name = report.node().name();
        switch (report.health()) {
            case STOPPED, UNPROVISIONED, UNSTARTED, REMOVED -> progress.stage(name, "exited");
            case HEALTHY -> progress.stage(name, "healthy");
            case UNHEALTHY ->
                progress.stage(
                        name, report.symptom() == Symptom.CORRUPT_ALARM ? report.reason() : "waiting for a leader");
            case CORRUPT ->
                throw new NotHealthyException(LabException.Kind.UNHEALTHY, name + " runs, but " + report.reason());
            case UNREACHABLE -> progress.stage(name, "starting");
            case PAUSED -> progress.stage(name, "paused");
        }
    }

    /** The nodes that have not exited; an exit is tolerated only for non-members. */
    private List<NodeSpec> running(LabStatus probe) {
        var running = new ArrayList<NodeSpec>();
        var exited = new ArrayList<NodeSpec>();
        for (var report : probe.reports()) {
            (EXITED.contains(report.health()) ? exited : running).add(report.node());
        }
        for (var node : exited) {
            var fix = LabMembership.nonMemberFix(lab, node);
            if (fix.isEmpty() || running.isEmpty()) {
                throw died(node);
            }
            progress.note("%s: %s".formatted(node.name(), fix.get()));
        }
        return running;
    }

    private LabException died(NodeSpec node) {
        lab.settings(node).recordFailedStart();
        var nonMemberFix = LabMembership.nonMemberFix(lab, node);
        if (nonMemberFix.isEmpty() && lab.driver() instanceof MachineDriver machines) {
            var diagnosis = MachineDiagnosis.of(machines.shell(node));
            if (!diagnosis.isEmpty()) {
                return LabException.unavailable(diagnosis.explain(node.name() + " died right after its start"));
            }
        }
        var log = log(node);
        var lines = logTail(lab.logSinceLaunch(node, 20 * LOG_LINES)).stream()
                .map(line -> "  " + line)
                .collect(Collectors.joining(System.lineSeparator()));
        return new NotHealthyException(
                LabException.Kind.UNAVAILABLE,
                "%s died right after its start (%s); its log, %s, ends:%n%s"
                        .formatted(
                                node.name(),
                                nonMemberFix.orElse("try `labctl doctor`"),
                                log,
                                lines.isEmpty() ? "  (no output since this start)" : lines));
    }

    /** The end of a log, from the fatal error if there is one. etcd surrounds it with long lines and a stack trace. */
    static List<String> logTail(List<String> lines) {
        var error = lines.stream()
                .dropWhile(it -> !it.startsWith("panic: ") && !it.startsWith("{\"level\":\"fatal\""))
                .limit(LOG_LINES)
                .toList();
        return error.isEmpty() ? lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()) : error;
    }

    private LabException timedOut(LabStatus probe) throws InterruptedException {
        var why = probe.reports().stream().map(this::explain).collect(Collectors.joining(System.lineSeparator()));
        return new NotHealthyException(
                LabException.Kind.UNHEALTHY,
                "the cluster is not healthy after %d s:%n%s%s".formatted(timeout.toSeconds(), quorumShortfall(), why));
    }

    /** All members that respond count: also those that were not awaited, have wrong data, or are outside the lab. */
    private String quorumShortfall() throws InterruptedException {
        var all = new ClusterProbe(lab).probeHealth(lab.spec().nodes());
        var responding = all.reports().stream()
                .filter(it -> RESPONDING.contains(it.health()) || it.health() == NodeHealth.CORRUPT)
                .map(NodeReport::node)
                .toList();
        return responding.stream()
                .flatMap(node -> LabMembership.fetch(lab, node).stream())
                .findFirst()
                .flatMap(known -> known.quorumShortfall(responding))
                .map("  %s%n"::formatted)
                .orElse("");
    }

    private String explain(NodeReport report) {
        var node = report.node();
        return report.isHealthy()
                ? "  %s: healthy".formatted(node.name())
                : "  %s: %s; its log: %s"
                        .formatted(
                                node.name(),
                                LabMembership.nonMemberFix(lab, node).orElse(report.reason()),
                                log(node));
    }

    private String log(NodeSpec node) {
        return lab.driver() instanceof MachineDriver
                ? "`labctl logs %s`".formatted(node.name())
                : lab.driver().location(node).log().toString();
    }
}
