package turtlelab.labctl.fault;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.DiskTracer;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * The checks before a fault is injected: which nodes its roles refer to, and whether a quorum
 * remains.
 */
record FaultPreflight(LiveLab lab, EffectiveFaults active, ProgressReporter progress) {

    private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(10);

    TargetResolver resolver(FaultSpec spec) throws InterruptedException {
        var names = lab.spec().nodeNames();
        return new TargetResolver(
                spec.needsLeader(names) ? new NodeSelector(lab, progress).rank(spec.names(), active) : names,
                new ClientEndpoints(lab).names());
    }

    /** A target of this disk fault that has to restart first. Throws if the fault would be refused after that. */
    Optional<String> findUntraceable(FaultSpec spec, boolean force) throws InterruptedException {
        var untraceable = lab.spec().nodes().stream()
                .filter(it -> new DiskTracer(lab, it).needsRestart())
                .toList();
        if (untraceable.isEmpty()) {
            return Optional.empty();
        }
        var fault = resolver(spec).fault(spec, 0, active.now());
        if (!force) {
            checkQuorum(fault);
        }
        var target = untraceable.stream().filter(it -> fault.targets(it.name())).findFirst();
        if (target.flatMap(lab::process).filter(NodeProcess::paused).isPresent()) {
            throw LabException.refused(
                    "%1$s has to restart before strace may attach, but is paused: run `labctl resume %1$s`"
                            .formatted(target.orElseThrow().name()));
        }
        return target.map(NodeSpec::name);
    }

    /**
     * A fault that damages data is refused even if quorum is already lost, since healing cannot
     * restore the data.
     */
    void checkQuorum(Fault fault) throws InterruptedException {
        var probe = new ClusterProbe(lab);
        var status = probe.probeRoles();
        var nodes = running(status).stream().map(lab.spec()::node).toList();
        var membership = probe.fetchMembership(status);
        var risk = findRisk(fault, membership, nodes);
        if (risk.isPresent()) {
            throw new QuorumAtRiskException(risk.get());
        }
        var names = running(status);
        if (!status.hasLeader()
                || with(fault).largestGroup(names) == active.largestGroup(names)
                || lab.faultDaemon().pace() != ClockSpeed.FULL) {
            return;
        }
        // A running node may be cut off by something that is no fault of the lab. One that was just healed gets time.
        var untouched = nodes.stream()
                .filter(it -> active.faults().stream().noneMatch(other -> other.touches(it.name())))
                .toList();
        var deadline = Deadline.in(REJOIN_TIMEOUT, lab.time());
        while (true) {
            var cutOff = InParallel.map(untouched, (NodeSpec it) -> probe.probe(it)).stream()
                    .filter(NodeReport::isCutOff)
                    .map(NodeReport::node)
                    .toList();
            risk = findRisk(
                    fault,
                    membership,
                    nodes.stream().filter(it -> !cutOff.contains(it)).toList());
            if (risk.isEmpty()) {
                return;
            }
            if (deadline.isOver()) {
                throw new QuorumAtRiskException(risk.get() + describeCauses(cutOff));
            }
            lab.time().pause(Duration.ofMillis(200));
        }
    }

    private String describeCauses(List<NodeSpec> nodes) throws InterruptedException {
        var listed = active.faults().stream().filter(it -> !it.hidden()).toList();
        return new FaultDiagnosis(lab, listed)
                .diagnose(new ClusterProbe(lab).probe()).findings().stream()
                        .filter(it -> it.isProblem() && nodes.stream().anyMatch(it::concerns))
                        .map(it -> " " + it.describe() + ".")
                        .collect(Collectors.joining());
    }

    private EffectiveFaults with(Fault fault) {
        return new EffectiveFaults(
                Stream.concat(active.faults().stream(), Stream.of(fault)).toList(), active.now());
    }

    /** The warning for a fault that leaves these nodes without a quorum. */
    private Optional<String> findRisk(Fault fault, Optional<LabMembership> membership, List<NodeSpec> nodes) {
        var running = membership
                .map(it -> it.runningVoters(nodes))
                .orElse(nodes.stream().map(NodeSpec::name).toList());
        int voters = membership
                .map(it -> it.voters().size())
                .orElse(lab.spec().nodes().size());
        int quorum = Voters.quorum(voters);
        int left = with(fault).largestGroup(running);
        boolean damages = fault.kind().effect() == FaultKind.Effect.DAMAGE;
        if (left >= quorum || (!damages && active.largestGroup(running) < quorum)) {
            return Optional.empty();
        }
        return Optional.of("%s would break the quorum: %d of %d voters would stay connected, and writes need %d.%s"
                .formatted(fault.words(), left, voters, quorum, damages ? " Data may be lost permanently." : ""));
    }

    private List<String> running(LabStatus status) {
        return NodeSelector.running(status, active);
    }
}
