package turtlelab.labctl.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.vagrant.VagrantDriver;
import turtlelab.labctl.fault.action.FaultActions;
import turtlelab.labctl.fault.action.PauseFault;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.ReplaceAction;
import turtlelab.labctl.lab.action.StartAction;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.render.ProgressReporter;

/** The one-time actions on processes and files when a fault is injected and when it is healed. */
record ProcessFaults(LiveLab lab, ProgressReporter progress) {

    /** A node whose disk has just failed takes a moment to exit. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(1);

    /** A start takes dozens of syncs, so it may time out if each takes this long. */
    private static final Duration STALL = Duration.ofSeconds(1);

    void inject(Fault fault, EffectiveFaults others) throws InterruptedException {
        var nodes = new ArrayList<>(nodesOf(fault));
        if (!damages(fault.kind())) {
            nodes.removeAll(poweredOff(others)); // like any stopped node, they have no process to signal
        }
        if (nodes.isEmpty() && !fault.nodes().isEmpty()) {
            return;
        }
        try {
            fault.kind().action().inject(lab, nodes, progress);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The nodes whose machines these faults keep off. */
    private List<NodeSpec> poweredOff(EffectiveFaults faults) {
        return lab.engine().isEtcdOnMachines()
                ? faults.of(FaultKind.POWER_LOSS)
                        .flatMap(it -> nodesOf(it).stream())
                        .toList()
                : List.of();
    }

    private List<NodeSpec> nodesOf(Fault fault) {
        return lab.spec().nodes().stream()
                .filter(it -> fault.nodes().contains(it.name()))
                .toList();
    }

    /**
     * Brings back the nodes of these faults, except those that a remaining fault keeps down.
     *
     * @return the faults that are not healed, each with the reason
     */
    Map<Fault, LabException> undo(List<Fault> ended, EffectiveFaults rest) throws InterruptedException {
        var failures = new HashMap<Fault, LabException>();
        try {
            boot(releasedNodes(ended, rest, FaultKind.POWER_LOSS::equals));
            resumeOrRestart(ended, rest);
        } catch (LabException e) {
            record(
                    e,
                    ended.stream()
                            .filter(it -> stops(it.kind()) && !damages(it.kind()))
                            .toList(),
                    failures);
        }
        var damage = ended.stream().filter(it -> damages(it.kind())).toList();
        try {
            replace(releasedNodes(damage, rest, ProcessFaults::damages), rest);
        } catch (LabException e) {
            record(e, damage, failures);
        }
        return failures;
    }

    private static void record(LabException failure, List<Fault> faults, Map<Fault, LabException> failures) {
        if (Thread.currentThread().isInterrupted()) {
            throw failure; // they stay due, and the next caller continues
        }
        faults.forEach(it -> failures.put(it, failure));
    }

    private void boot(List<NodeSpec> nodes) {
        if (!nodes.isEmpty() && lab.engine().isEtcdOnMachines() && lab.driver() instanceof VagrantDriver machines) {
            nodes.forEach(it -> progress.stage(it.name(), "booting"));
            machines.boot(nodes, DebugLog::trace);
        }
    }

    private void resumeOrRestart(List<Fault> ended, EffectiveFaults rest) throws InterruptedException {
        var released = releasedNodes(ended, rest, ProcessFaults::stops);
        var away = released.isEmpty()
                ? List.<NodeSpec>of()
                : lab.spec().nodes().stream().filter(this::isAway).toList();
        released.stream()
                .filter(away::contains)
                .forEach(it -> progress.note(
                        it.name() + " stays down, since its machine cannot be reached: `labctl up` boots it"));
        for (var node : releasedNodes(ended, rest, it -> it.effect() == FaultKind.Effect.SUSPEND)) {
            if (!away.contains(node)) {
                new PauseFault(lab, node).heal();
            }
        }
        var dead = new ArrayList<>(releasedNodes(ended, rest, FaultKind::isFatal));
        dead.removeAll(away);
        dead.removeAll(releasedNodes(ended, rest, ProcessFaults::damages));
        Deadline.in(EXIT_TIMEOUT, lab.time())
                .await(
                        Duration.ofMillis(50),
                        () -> dead.stream().allMatch(it -> lab.process(it).isEmpty()));
        dead.removeIf(node -> lab.process(node).isPresent());
        boolean isStalled =
                dead.stream().anyMatch(it -> rest.nodeFaults(it.name()).syncMillis() >= STALL.toMillis());
        if (isStalled || !rest.linkFaults().isEmpty() || !away.isEmpty()) {
            InParallel.forEach(dead, lab::launch); // the other faults may keep them unhealthy
        } else if (!dead.isEmpty()) {
            new StartAction(lab, progress, FaultActions.startTimeout(lab)).run(dead);
        }
    }

    /** A node that lost its votes or log entries must not vote, so it rejoins as a new member. */
    private void replace(List<NodeSpec> nodes, EffectiveFaults rest) throws InterruptedException {
        if (nodes.isEmpty()) {
            return;
        }
        for (var node : nodes) {
            for (var other : rest.faults()) {
                if (other.touches(node.name()) && (stops(other.kind()) || rest.cutsLinks(other))) {
                    throw LabException.refused(
                            "%s will be replaced when fault %d is healed".formatted(node.name(), other.id()));
                }
            }
        }
        var action = new ReplaceAction(lab, progress, FaultActions.startTimeout(lab));
        action.run(nodes);
        try {
            action.requireEqualKeys(nodes);
        } catch (LabException e) { // The fault has ended, and to heal it again would give the same keys.
            progress.note(String.valueOf(e.getMessage()));
        }
    }

    /** Whether the user has ended it by `start`, `resume` or by replacing the member. */
    boolean isUndone(Fault fault) {
        var nodes = nodesOf(fault);
        var kind = fault.kind();
        if (fault.hasHealError() || (kind.endsAtStart() && damages(kind))) {
            return nodes.stream().allMatch(this::isHealthyVoter);
        }
        if (kind == FaultKind.PAUSE) {
            return nodes.stream()
                    .map(this::findProcess)
                    .allMatch(it -> it.isPresent() && !it.get().paused());
        }
        return kind.endsAtStart() && nodes.stream().map(this::findProcess).allMatch(Optional::isPresent);
    }

    private Optional<NodeProcess> findProcess(NodeSpec node) {
        try {
            return lab.process(node);
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    private boolean isHealthyVoter(NodeSpec node) {
        if (findProcess(node).isEmpty()) {
            return false;
        }
        var report = new ClusterProbe(lab).probe(node);
        return report.isHealthy() && !report.status().orElseThrow().isLearner();
    }

    private boolean isAway(NodeSpec node) {
        try {
            var _ = lab.process(node);
            return false;
        } catch (MachineLostException _) {
            return true;
        }
    }

    private static boolean stops(FaultKind kind) {
        return kind.isFatal() || kind == FaultKind.PAUSE;
    }

    private static boolean damages(FaultKind kind) {
        return kind.effect() == FaultKind.Effect.DAMAGE;
    }

    private List<NodeSpec> releasedNodes(List<Fault> ended, EffectiveFaults rest, Predicate<FaultKind> kinds) {
        var held = rest.nodes(kinds);
        var names = ended.stream()
                .filter(it -> kinds.test(it.kind()))
                .flatMap(it -> it.nodes().stream())
                .filter(it -> !held.contains(it))
                .toList();
        return lab.spec().nodes().stream()
                .filter(it -> names.contains(it.name()))
                .toList();
    }
}
