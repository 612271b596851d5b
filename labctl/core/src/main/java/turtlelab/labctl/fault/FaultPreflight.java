package turtlelab.labctl.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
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
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;

/**
 * The checks before a fault is injected: which nodes its roles refer to, and whether a quorum
 * remains.
 */
record FaultPreflight(LiveLab lab, EffectiveFaults active) {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(10);

    /** Only members get roles. Running voters without a fault come first. */
    TargetResolver resolver(FaultSpec spec) throws InterruptedException {
        var names = lab.spec().nodes().stream().map(NodeSpec::name);
        var clients = new ClientEndpoints(lab).names();
        if (!spec.needsLeader()) {
            return new TargetResolver(names.toList(), clients);
        }
        var status = awaitLeader();
        var running = running(status);
        var leader = status.leader().orElseThrow().node().name();
        var affected = active.nodes(_ -> true);

        var named = spec.groups().stream().flatMap(List::stream).toList();
        Predicate<String> member = name -> status.members().isEmpty()
                || status.member(lab.spec().node(name)).isPresent();
        Predicate<String> voter = name -> status.member(lab.spec().node(name))
                .filter(MemberReport::isVoter)
                .isPresent();
        return new TargetResolver(
                names.filter(member.or(named::contains))
                        .sorted(Comparator.comparing((String it) -> !it.equals(leader))
                                .thenComparing(it -> !voter.test(it))
                                .thenComparing(it -> !running.contains(it))
                                .thenComparing(affected::contains))
                        .toList(),
                clients);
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

    private LabStatus awaitLeader() throws InterruptedException {
        var deadline = Deadline.in(ELECTION_TIMEOUT, lab.time());
        var status = new ClusterProbe(lab).probeRoles();
        while (status.leader().isEmpty()) {
            if (running(status).isEmpty() || deadline.isOver()) {
                throw LabException.unhealthy("there is no leader: name the nodes, or see `labctl status`");
            }
            lab.time().pause(Duration.ofMillis(100));
            status = new ClusterProbe(lab).probeRoles();
        }
        return status;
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

    /** A throttled node is paused only part of the time. */
    private List<String> running(LabStatus status) {
        var names = new ArrayList<String>();
        for (var report : status.reports()) {
            var name = report.node().name();
            if (report.process()
                    .filter(it -> !it.paused() || active.throttleRatio(name) > 0)
                    .isPresent()) {
                names.add(name);
            }
        }
        return names;
    }
}
