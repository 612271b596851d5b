package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.ClusterRecord;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that replaces a node: it removes the member, moves its data aside, adds it as a learner and
 * promotes it once it has caught up. The node may be running, dead or without its disk. Repeating
 * it resumes an interrupted replacement.
 */
public final class ReplaceAction {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The member ID of an alarm that names no member. */
    private static final long NO_MEMBER = 0;

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Duration timeout;

    /**
     * Creates the action.
     *
     * @param timeout timeout for the start and for catching up
     */
    public ReplaceAction(LiveLab lab, ProgressReporter progress, Duration timeout) {
        this.lab = lab;
        this.progress = progress;
        this.timeout = timeout;
    }

    /**
     * Replaces the nodes. All are removed first, since a cluster accepts no new member while another is down.
     *
     * @throws LabException when that could cost the quorum, a node could not rejoin, or it does not come back
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        if (nodes.isEmpty()) {
            return;
        }
        nodes.forEach(this::requireFullSpeed);
        if (nodes.size() > 1 && nodes.containsAll(lab.spec().nodes())) {
            throw LabException.refused("no node would keep the data: leave one out");
        }
        var rejoinCheck = new RejoinCheck(lab);
        rejoinCheck.checkNodes(nodes);
        var before = probeWithoutCopies(nodes);
        var first = nodes.getFirst();
        var contact = contactNode(before, first);
        checkQuorum(before, first, LabMembership.require(lab, contact));
        if (!before.isOutside(contact)) {
            rejoinCheck.checkCluster(nodes, before);
        }
        new NodeReset(lab, progress).warnOfDeletedCopies(nodes, before);
        remove(before, first);
        removeMembers(nodes.subList(1, nodes.size()));
        for (var node : nodes) {
            stop(node);
        }
        for (var node : nodes) {
            boolean wasLearner = before.member(node).filter(it -> !it.isVoter()).isPresent();
            try {
                rejoin(node, wasLearner, nodes.size() == 1 ? before : new ClusterProbe(lab).settle());
            } catch (LabException e) {
                throw new LabException(
                        e.kind(),
                        "%s%n`labctl replace %s` resumes from here.".formatted(e.getMessage(), node.name()),
                        e);
            }
        }
    }

    /** Throws a {@link LabException} if one of these replaced nodes has other keys than the rest. */
    public void requireEqualKeys(List<NodeSpec> nodes) throws InterruptedException {
        var probe = new ClusterProbe(lab);
        var roles = probe.probeRoles();
        var hashes = probe.compareHashes(roles);
        var status = hashes.applyTo(roles);
        new ClusterRecord(lab).recordIfWhole(status);
        boolean differ = status.reports().stream()
                .anyMatch(it -> it.symptom() == Symptom.DIVERGED || it.symptom() == Symptom.DISPUTED);
        for (var node : nodes) {
            // The replaced nodes may be half or more of the members, so a majority for their keys proves nothing.
            if (status.report(node).symptom() == Symptom.DIVERGED || (differ && hashes.differsFromRest(node, nodes))) {
                status.member(node).ifPresent(it -> new ClusterRecord(lab).recordDiverged(it.member()));
                throw LabException.unhealthy(
                        LabDiagnosis.of(lab, status).explain(node.name() + " was replaced, but has other keys"));
            }
        }
    }

    /** Only the first step: removes the nodes' members from the cluster. */
    public void removeMembers(List<NodeSpec> nodes) throws InterruptedException {
        for (var node : nodes) {
            remove(probeWithoutCopies(nodes), node);
        }
    }

    private void requireFullSpeed(NodeSpec node) {
        lab.faultDaemon().requireFullSpeed("`labctl replace " + node.name() + "` would time out");
    }

    /** Another voter that knows a leader: preferably the leader, and else one of the main cluster. */
    private static NodeSpec contactNode(LabStatus status, NodeSpec node) {
        var others = new ArrayList<>(status.reports());
        others.removeIf(it -> it.node().equals(node) || !it.knowsALeader() || it.isCopy());
        others.removeIf(it ->
                status.member(it.node()).filter(member -> !member.isVoter()).isPresent());
        others.sort(Comparator.comparing((NodeReport it) -> status.isOutside(it.node()))
                .thenComparing(it -> !status.leader().equals(Optional.of(it))));
        if (others.isEmpty()) {
            throw LabException.refused(("no other member of the cluster is there to take %s's data"
                            + " from: see `labctl status`, and start the others with `labctl up`")
                    .formatted(node.name()));
        }
        return others.getFirst().node();
    }

    /** A node on another's data competes with that one for its messages, so it is stopped before anything is asked. */
    private LabStatus probeWithoutCopies(List<NodeSpec> nodes) throws InterruptedException {
        var status = new ClusterProbe(lab).settle();
        if (status.reports().stream().anyMatch(it -> it.isCutOff() && !nodes.contains(it.node()))) {
            progress.note("waiting a few seconds, in case an election is under way");
            status = new ClusterProbe(lab).examine(); // a read also fails during an election
        }
        var reports = status.reports();
        var copies = reports.stream()
                .filter(NodeReport::isCopy)
                .map(NodeReport::node)
                .filter(nodes::contains)
                .toList();
        if (copies.isEmpty()) {
            return status;
        }
        new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(copies);
        return new ClusterProbe(lab).examine();
    }

    /** Removes the member and disarms its corruption alarm. */
    private void remove(LabStatus status, NodeSpec node) throws InterruptedException {
        var changer = editor(status, node);
        var client = changer.client();
        var membership = LabMembership.require(lab, contactNode(status, node));
        for (var other : status.members()) {
            if (other.correctPeerUrl().isPresent() && !other.node().equals(Optional.of(node))) {
                throw LabException.refused(LabDiagnosis.of(lab, status).explain(node.name() + " could not rejoin"));
            }
        }
        var own = membership.memberOf(node);
        if (own.isPresent()) {
            var member = own.get();
            checkQuorum(status, node, membership);
            changer.remove(member);
            progress.stage(node.name(), "member removed");
            client.update(it -> it.disarmCorrupt(member.id()));
        }
        client.update(it -> it.disarmCorrupt(NO_MEMBER));
        for (var other : status.reports()) { // A leader that differed has raised alarms for the members that agree.
            if (other.symptom() == Symptom.CORRUPT_ALARM) {
                other.status()
                        .filter(NodeStatus::isCorrupt)
                        .ifPresent(named -> client.update(it -> it.disarmCorrupt(named.memberId())));
            }
        }
    }

    private void checkQuorum(LabStatus status, NodeSpec node, LabMembership membership) {
        if (!membership.isVoter(node)) {
            return;
        }
        var up = status.reports().stream()
                .filter(it -> it.knowsALeader()
                        && !it.isCutOff()
                        && !it.isCopy()
                        && status.isOutside(it.node()) == status.isOutside(membership.source()))
                .map(NodeReport::node)
                .toList();
        if (QuorumGuard.remove(membership.count(up), up.contains(node))
                instanceof QuorumVerdict.Refused(var reason, var fix)) {
            throw LabException.refused(
                    "replacing %s now could cost the quorum. %s Instead: %s.".formatted(node.name(), reason, fix));
        }
    }

    /** A lost machine has no daemon to stop; it is recreated later. */
    private void stop(NodeSpec node) throws InterruptedException {
        try {
            new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(List.of(node));
        } catch (MachineLostException _) {
            progress.stage(node.name(), "its machine is gone");
        }
    }

    private void rejoin(NodeSpec node, boolean wasLearner, LabStatus status) throws InterruptedException {
        lab.create(List.of(node), progress::note);
        var reset = new NodeReset(lab, progress);
        if (wasLearner) {
            reset.clearLearner(node);
        } else {
            reset.setDataAside(node);
        }
        reset.resetSettings(node);
        var changer = editor(status, node);
        var learner = changer.add(node, true);
        progress.stage(node.name(), "learner added");
        lab.createJoining(
                node,
                MemberEditor.initialCluster(
                        lab, node, changer.client().members().orThrow()));
        new StartAction(lab, progress, timeout).run(List.of(node));
        changer.promote(learner, timeout);
        progress.stage(node.name(), "promoted to voter");
        new HealthWaiter(lab, progress, timeout).await(members(status, node));
    }

    private MemberEditor editor(LabStatus status, NodeSpec node) {
        return new MemberEditor(lab, lab.client(contactNode(status, node)));
    }

    /** The previously active members and the replaced node. */
    private static List<NodeSpec> members(LabStatus status, NodeSpec node) {
        return status.reports().stream()
                .filter(report -> (report.knowsALeader() && !report.needsIntervention())
                        || report.node().equals(node))
                .map(NodeReport::node)
                .toList();
    }
}
