package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.api.Standing;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.drivers.machine.MachineDriver;
import turtlelab.join.base.InParallel;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.render.Progress;

/**
 * An idempotent action that starts nodes concurrently, once every node of the lab is provisioned. If one cannot be launched, the others that it launched are stopped.
 */
public final class Start {

    private static final String SETTINGS_APPLIED = "settings-applied";

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    /**
 * Creates the action.
 * @param limit timeout for the cluster to become healthy
 */
    public Start(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /**
 * Starts those of these nodes that are not running, and waits until they are healthy or known to lack a quorum.
 * @throws LabFailure if a node is not provisioned, is paused, fails the preflight checks, dies or is not healthy in time
 */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        var standing = lookAtMachines();
        checkAllProvisioned(standing);
        applySettingsOnce();
        InParallel.forEach(nodes, lab::secure); // machines provision themselves

        var found = daemons(standing);
        checkNonePaused(nodes, found);
        new Room(lab).check(nodes.stream().filter(node -> !found.containsKey(node)).toList());
        new Moved(lab, progress).tell(found.keySet());
        if (lab.lodge().isDeserted()) {
            lab.lodge().summon();
        }
        launchAll(nodes, found);
        if (new Turnout(lab, progress).isWorthWaiting(nodes, running(nodes, found))) {
            new AwaitHealthy(lab, progress, limit).of(nodes);
        }
    }

    /**
     * Machines may have been provisioned before the lab got its settings. Later starts leave the
     * files alone, so that edits made inside a machine last.
     */
    private void applySettingsOnce() {
        if (lab.driver() instanceof MachineDriver
                && !lab.lab().settings().isEmpty()
                && lab.folder().kept(SETTINGS_APPLIED).isEmpty()) {
            lab.tune(lab.lab().settings());
            lab.folder().keep(SETTINGS_APPLIED, "yes");
        }
    }

    /**
 * Probes only once, since each probe takes resources from a starting daemon.
 */
    private Map<NodeSpec, Standing> lookAtMachines() throws InterruptedException {
        var standing = new ConcurrentHashMap<NodeSpec, Standing>();
        InParallel.forEach(
                lab.lab().nodes(), node -> standing.put(node, lab.driver().standing(node)));
        return standing;
    }

    private void checkAllProvisioned(Map<NodeSpec, Standing> standing) {
        var missing =
                standing.entrySet().stream()
                        .filter(node -> !node.getValue().provisioned())
                        .map(node -> node.getKey().name())
                        .sorted()
                        .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "not provisioned yet: %s. No daemon starts before all are: run `labctl up`."
                            .formatted(missing));
        }
    }

    private static Map<NodeSpec, NodeProcess> daemons(Map<NodeSpec, Standing> standing) {
        var found = new HashMap<NodeSpec, NodeProcess>();
        standing.forEach((node, it) -> it.process().ifPresent(process -> found.put(node, process)));
        return found;
    }

    private void checkNonePaused(List<NodeSpec> nodes, Map<NodeSpec, NodeProcess> found) {
        for (var node : nodes) {
            var process = found.get(node);
            if (process != null && process.paused()) {
                throw new LabFailure(
                        LabFailure.Kind.REFUSED,
                        "%s is paused: run `labctl resume %s`".formatted(node.name(), node.name()));
            }
        }
    }

    /** All, or none: what did not run before is stopped when one of them cannot be launched. */
    private void launchAll(List<NodeSpec> nodes, Map<NodeSpec, NodeProcess> found)
            throws InterruptedException {
        var launched = new ConcurrentLinkedQueue<NodeSpec>();
        try {
            InParallel.forEach(
                    nodes,
                    node -> {
                        if (found.containsKey(node)) {
                            progress.stage(node.name(), "running already");
                        } else {
                            launch(node);
                            launched.add(node);
                        }
                    });
        } catch (LabFailure e) {
            stop(List.copyOf(launched), e);
            throw e;
        }
    }

    private void launch(NodeSpec node) {
        progress.stage(node.name(), "starting");
        lab.launch(node);
    }

    private void stop(List<NodeSpec> nodes, LabFailure why) throws InterruptedException {
        try {
            new Stop(lab, progress, limit).run(nodes);
        } catch (LabFailure e) {
            why.addSuppressed(e);
        }
    }

    /**
 * The nodes that were just launched, or were already running and are not paused.
 */
    private List<NodeSpec> running(List<NodeSpec> launched, Map<NodeSpec, NodeProcess> found) {
        return lab.lab().nodes().stream()
                .filter(node -> launched.contains(node) || takesPart(found.get(node)))
                .toList();
    }

    private static boolean takesPart(@Nullable NodeProcess process) {
        return process != null && !process.paused();
    }
}
