package turtlelab.labctl.fault;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.fault.model.EffectiveFaults;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.LabMembership;

/**
 * The checks before a fault is injected: which nodes its roles refer to, and whether a quorum
 * remains.
 */
record FaultPreflight(LiveLab lab, EffectiveFaults active) {

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

    /** Only members get roles. Running voters without a fault come first. */
    TargetResolver resolver(FaultSpec spec) throws InterruptedException {
        var names = lab.lab().nodes().stream().map(NodeSpec::name);
        if (!spec.needsLeader()) {
            return new TargetResolver(names.toList());
        }
        var running = running();
        var leader = leader(running);
        var affected = active.nodes(_ -> true);
        var membership = LabMembership.fetch(lab, lab.lab().node(leader));
        var named = spec.groups().stream().flatMap(List::stream).toList();
        Predicate<String> member =
                name -> membership.map(it -> it.has(lab.lab().node(name))).orElse(true);
        Predicate<String> voter =
                name -> membership.map(it -> it.isVoter(lab.lab().node(name))).orElse(true);
        return new TargetResolver(
                names.filter(member.or(named::contains))
                        .sorted(
                                Comparator.comparing((String it) -> !it.equals(leader))
                                        .thenComparing(it -> !voter.test(it))
                                        .thenComparing(it -> !running.contains(it))
                                        .thenComparing(affected::contains))
                        .toList());
    }

    /** Uses the status call, which unlike a health check does not block on isolated nodes. */
    private String leader(List<String> running) throws InterruptedException {
        for (var deadline = Deadline.in(ELECTION_TIMEOUT, lab.time());
                !running.isEmpty() && !deadline.isOver(); ) {
            var terms =
                    InParallel.map(
                            running,
                            it ->
                                    lab.client(lab.lab().node(it))
                                            .status()
                                            .toOptional()
                                            .filter(NodeStatus::isLeader)
                                            .map(NodeStatus::term)
                                            .orElse(-1L));
            long latest = Collections.max(terms);
            if (latest >= 0) {
                return running.get(terms.indexOf(latest));
            }
            lab.time().pause(Duration.ofMillis(100));
        }
        throw new LabException(
                LabException.Kind.UNHEALTHY,
                "there is no leader: name the nodes, or see `labctl status`");
    }

    /**
     * A fault that damages data is refused even if quorum is already lost, since healing cannot
     * restore the data.
     */
    void checkQuorum(Fault fault) throws InterruptedException {
        var nodes = running().stream().map(lab.lab()::node).toList();
        var membership = newestMembership(nodes);
        var running = membership.map(it -> it.runningVoters(nodes)).orElseGet(this::running);
        int voters = membership.map(it -> it.voters().size()).orElse(lab.lab().nodes().size());
        int quorum = Voters.quorum(voters);
        int left =
                new EffectiveFaults(
                                Stream.concat(active.faults().stream(), Stream.of(fault)).toList(),
                                active.now())
                        .largestGroup(running);
        boolean damages = fault.kind().effect() == FaultKind.Effect.DAMAGE;
        if (left < quorum && (damages || active.largestGroup(running) >= quorum)) {
            throw new QuorumAtRiskException(
                    ("%s would break the quorum: %d of %d voters would stay connected, and writes"
                                    + " need %d.%s")
                            .formatted(
                                    fault.words(),
                                    left,
                                    voters,
                                    quorum,
                                    damages ? " Data may be lost permanently." : ""));
        }
    }

    /** From the node that has applied most: an isolated one may have missed a change. */
    private Optional<LabMembership> newestMembership(List<NodeSpec> nodes)
            throws InterruptedException {
        var applied =
                InParallel.map(
                        nodes,
                        it ->
                                lab.client(it)
                                        .status()
                                        .toOptional()
                                        .map(NodeStatus::appliedIndex)
                                        .orElse(-1L));
        return nodes.stream()
                .sorted(Comparator.comparingLong(it -> -applied.get(nodes.indexOf(it))))
                .flatMap(it -> LabMembership.fetch(lab, it).stream())
                .findFirst();
    }

    private List<String> running() {
        return lab.lab().nodes().stream()
                .filter(
                        node ->
                                lab.process(node)
                                        .filter(
                                                it ->
                                                        !it.paused()
                                                                || active.throttleRatio(node.name())
                                                                        > 0)
                                        .isPresent())
                .map(NodeSpec::name)
                .toList();
    }
}
