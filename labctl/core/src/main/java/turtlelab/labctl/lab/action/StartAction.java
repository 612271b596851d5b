package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.NodeState;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.ClusterRecord;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An idempotent action that starts nodes concurrently, once every node of the lab is provisioned.
 * If one cannot be launched, the others that it launched are stopped.
 */
public final class StartAction {

    private static final String SETTINGS_APPLIED = "settings-applied";

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /**
     * Creates the action.
     *
     * @param timeout timeout for the cluster to become healthy
     */
    public StartAction(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /**
     * Starts those of these nodes that are not running, and waits until they are healthy or known
     * to lack a quorum.
     *
     * @throws LabException if a node is not provisioned, is paused, fails the preflight checks,
     *     dies or is not healthy in time
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        RecoverAction.requireFinished(lab);
        var states = probeMachines();
        checkAllProvisioned(states);
        InParallel.forEach(nodes, node -> lab.engine().install(node, progress));
        applySettingsOnce();
        InParallel.forEach(nodes, node -> lab.settings(node).secure()); // machines provision themselves

        var found = daemons(states);
        checkNonePaused(nodes, found);
        var machines = new MachineResync(lab, progress, timeout);
        if (machines.stopIfRestored(nodes)) {
            nodes.forEach(found::remove);
        }
        machines.setClocks(nodes);
        new LabPreflight(lab)
                .check(nodes.stream().filter(node -> !found.containsKey(node)).toList());
        new RelocationNotice(lab, progress).print(found.keySet());
        if (lab.faultDaemon().hasDied()) {
            lab.faultDaemon().ensureRunning();
        }
        if (found.isEmpty()) {
            warnOfEmptyCluster(nodes);
        }
        launchAll(nodes, found);
        if (new QuorumCheck(lab, progress).isWorthWaiting(nodes, running(nodes, found))) {
            new HealthWaiter(lab, progress, timeout).await(nodes);
        }
    }

    /**
     * Machines may have been provisioned before the lab got its settings. Later starts leave the
     * files alone, so that edits made inside a machine last.
     */
    private void applySettingsOnce() {
        if (lab.driver() instanceof MachineDriver
                && !lab.spec().settings().isEmpty()
                && lab.folder().saved(SETTINGS_APPLIED).isEmpty()) {
            lab.reconfigure(lab.spec());
            lab.folder().save(SETTINGS_APPLIED, "yes");
        }
    }

    /** Nodes without data found a new cluster, and nothing in it would show that there was another. */
    private void warnOfEmptyCluster(List<NodeSpec> nodes) {
        if (new ClusterRecord(lab).hasRun() && lab.spec().nodes().stream().noneMatch(lab::hasWal)) {
            progress.note(("warning: this lab has run before, but no node has its data now (there is no WAL in %s),"
                            + " so a new cluster without keys begins. If the data is only elsewhere,"
                            + " run `labctl stop`, and put it in the place of the new directories")
                    .formatted(lab.placement(nodes.getFirst()).wal()));
        }
    }

    /** Probes only once, since each probe takes resources from a starting daemon. */
    private Map<NodeSpec, NodeState> probeMachines() throws InterruptedException {
        var states = new ConcurrentHashMap<NodeSpec, NodeState>();
        InParallel.forEach(
                lab.spec().nodes(), node -> states.put(node, lab.driver().nodeState(node)));
        return states;
    }

    private void checkAllProvisioned(Map<NodeSpec, NodeState> states) {
        var missing = states.entrySet().stream()
                .filter(node -> !node.getValue().provisioned())
                .map(node -> node.getKey().name())
                .sorted()
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw LabException.refused(
                    "not provisioned yet: %s. No daemon starts before all are: run `labctl up`.".formatted(missing));
        }
    }

    private Map<NodeSpec, NodeProcess> daemons(Map<NodeSpec, NodeState> states) {
        var found = new HashMap<NodeSpec, NodeProcess>();
        states.forEach((node, it) -> it.process()
                .or(() -> EndpointOwner.ofIdle(lab, node).process())
                .ifPresent(process -> found.put(node, process)));
        return found;
    }

    private void checkNonePaused(List<NodeSpec> nodes, Map<NodeSpec, NodeProcess> found) {
        for (var node : nodes) {
            var process = found.get(node);
            if (process != null && process.paused()) {
                throw LabException.refused("%s is paused: run `labctl resume %s`".formatted(node.name(), node.name()));
            }
        }
    }

    /** All, or none: what did not run before is stopped when one of them cannot be launched. */
    private void launchAll(List<NodeSpec> nodes, Map<NodeSpec, NodeProcess> found) throws InterruptedException {
        var launched = new ConcurrentLinkedQueue<NodeSpec>();
        try {
            InParallel.forEach(nodes, node -> {
                if (found.containsKey(node)) {
                    progress.stage(node.name(), "running already");
                } else {
                    new RejoinConfigurer(lab, progress).configure(node, running(List.of(), found));
                    launch(node);
                    launched.add(node);
                }
            });
        } catch (LabException e) {
            stop(List.copyOf(launched), e);
            throw e;
        }
    }

    private void launch(NodeSpec node) {
        progress.stage(node.name(), "starting");
        lab.launch(node);
    }

    private void stop(List<NodeSpec> nodes, LabException cause) throws InterruptedException {
        try {
            new StopAction(lab, progress, timeout).run(nodes);
        } catch (LabException e) {
            cause.addSuppressed(e);
        }
    }

    /** The nodes that were just launched, or were already running and are not paused. */
    private List<NodeSpec> running(List<NodeSpec> launched, Map<NodeSpec, NodeProcess> found) {
        return lab.spec().nodes().stream()
                .filter(node -> launched.contains(node) || isActive(found.get(node)))
                .toList();
    }

    private static boolean isActive(@Nullable NodeProcess process) {
        return process != null && !process.paused();
    }
}
