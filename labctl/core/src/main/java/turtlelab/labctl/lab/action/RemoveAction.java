package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import turtlelab.common.base.Deadline;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RetryLoop;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.EndpointOwner;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that shrinks a lab: it hands over the leadership, removes the member, and takes its node out of the lab.
 * The node may be running, dead or no member any more, so repeating it finishes an interrupted removal.
 *
 * @param diagnose explains a refusal
 * @param unpublish removes what refers to a node outside the lab, once it is no member
 */
public record RemoveAction(
        LiveLab lab,
        ProgressReporter progress,
        Function<LabStatus, LabDiagnosis> diagnose,
        Consumer<NodeSpec> unpublish) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * Removes the nodes one at a time: those that do not vote first, and the leader last.
     *
     * @throws LabException if that could cost the quorum, or no node would be left
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        if (nodes.containsAll(lab.spec().nodes())) {
            throw LabException.refused("a lab has at least one node: `labctl down` deletes the whole lab");
        }
        lab.faultDaemon().requireFullSpeed("`labctl remove` would time out");
        RecoverAction.requireFinished(lab);
        nodes.forEach(this::requireStoppable);
        new NodeReset(lab, progress).warnOfDeletedCopies(nodes);
        var status = new ClusterProbe(lab).probe();
        for (var node : inSafeOrder(nodes, status)) {
            if (!status.isHealthy()) {
                progress.stage(node.name(), "checking the quorum");
                status = new ClusterProbe(lab).examine(); // an election may be under way
            }
            removeMember(node, status, nodes);
            unpublish.accept(node);
            new NodeRetirement(lab, progress).run(node);
            status = new ClusterProbe(lab).probe();
        }
        status.describeQuorum().ifPresent(progress::note);
    }

    private void requireStoppable(NodeSpec node) {
        if (lab.hasLocalFiles(node) && EndpointOwner.of(lab, node) instanceof EndpointOwner.StartedByHand) {
            throw LabException.refused(node.name() + " was not started by labctl: stop it yourself first");
        }
    }

    private static List<NodeSpec> inSafeOrder(List<NodeSpec> nodes, LabStatus status) {
        return nodes.stream()
                .sorted(Comparator.comparing((NodeSpec it) ->
                                status.member(it).filter(status::isVoting).isPresent())
                        .thenComparing(it -> status.report(it).isLeader()))
                .toList();
    }

    private void removeMember(NodeSpec node, LabStatus status, List<NodeSpec> leaving) throws InterruptedException {
        if (!status.hasLeader() || status.members().isEmpty()) {
            throw refuse("the cluster has no leader, so no member can be removed", status);
        }
        if (status.split().isPresent() && !status.isOutside(node)) {
            throw refuse("the nodes do not form one cluster, so no member was removed", status);
        }
        var own = findMember(node, status);
        if (own.isEmpty()) {
            progress.stage(node.name(), "no member any more");
            return;
        }
        var member = own.get();
        if (member.isVoter()
                && QuorumGuard.remove(status.voters(), status.countVotesAtRisk(List.of(member)) > 0)
                        instanceof QuorumVerdict.Refused(var reason, var fix)) {
            throw LabException.refused(
                    "removing %s now could cost the quorum. %s Instead: %s.".formatted(node.name(), reason, fix));
        }
        var contact = chooseContact(member, status, leaving);
        var editor = new MemberEditor(lab, clientOf(contact));
        if (member.status().filter(NodeStatus::isLeader).isPresent()) {
            handOver(member, contact);
            progress.stage(node.name(), "handed the leadership to " + contact.name());
        }
        progress.stage(node.name(), "removing its member");
        editor.remove(member.member());
        progress.stage(node.name(), "member removed");
        // Its alarm would outlive it, and keep the others from serving.
        editor.client().update(it -> it.disarmCorrupt(member.member().id()));
    }

    /** A node that has changed both its name and its URL is known only by its ID. */
    private static Optional<MemberReport> findMember(NodeSpec node, LabStatus status) {
        var id = status.report(node)
                .status()
                .filter(_ -> !status.isOutside(node))
                .map(NodeStatus::memberId);
        return status.member(node)
                .or(() -> status.otherMembers().stream()
                        .filter(it -> id.equals(Optional.of(it.member().id())))
                        .findFirst());
    }

    /** Another voting member: preferably the leader, or else a healthy node that stays and has applied most. */
    private static MemberReport chooseContact(MemberReport member, LabStatus status, List<NodeSpec> leaving) {
        return status.members().stream()
                .filter(it -> !it.equals(member) && status.isVoting(it))
                .max(Comparator.comparing(
                                (MemberReport it) -> it.status().orElseThrow().isLeader())
                        .thenComparing(MemberReport::isHealthy)
                        .thenComparing(it -> it.node()
                                .filter(node -> !leaving.contains(node))
                                .isPresent())
                        .thenComparingLong(it -> it.status().orElseThrow().appliedIndex()))
                .orElseThrow(() -> LabException.refused("no other member is voting: see `labctl status`"));
    }

    private NodeClient clientOf(MemberReport member) {
        return member.node()
                .map(lab::client)
                .orElseGet(() ->
                        new NodeClient(lab.clientConfig().at(member.member().clientUrls())));
    }

    /** Without this, writes would stop for an election timeout. It is done once the successor names another leader. */
    private void handOver(MemberReport leader, MemberReport successor) throws InterruptedException {
        var result = clientOf(leader)
                .update(it -> it.transferLeadership(successor.member().id()));
        var patience = result.toOptional().isPresent() ? RetryLoop.TIMEOUT : Duration.ofSeconds(2);
        Predicate<NodeStatus> hasOtherLeader =
                it -> it.knowsALeader() && it.leader() != leader.member().id();
        var client = clientOf(successor);
        boolean hasMoved = Deadline.in(patience, lab.time())
                .await(
                        POLL_INTERVAL,
                        () -> client.status()
                                .toOptional()
                                .filter(hasOtherLeader)
                                .isPresent());
        if (!hasMoved) {
            var why = result instanceof NodeResult.Failure<Boolean>(var text) ? text : "see `labctl status`";
            throw LabException.unavailable("%s was not removed, since it could not hand over the leadership: %s"
                    .formatted(leader.name(), why));
        }
    }

    private LabException refuse(String why, LabStatus status) {
        return LabException.refused(diagnose.apply(status).explain(why));
    }
}
