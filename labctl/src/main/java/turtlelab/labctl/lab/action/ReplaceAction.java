package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabDiagnosis;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that replaces a node: it removes the member, wipes its data, adds it as a learner and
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
     * Replaces the node.
     *
     * @throws LabException when that could cost the quorum, the cluster refuses, or the node does
     *     not come back
     */
    public void run(NodeSpec node) throws InterruptedException {
        requireFullSpeed(node);
        var status = probeWithoutCopies(List.of(node));
        new LabPreflight(lab).checkIdle(List.of(node)); // before the member is removed
        var changer = new MemberEditor(lab, lab.client(contactNode(status, node)));
        remove(changer, status, node);
        try {
            stop(node);
            var learner = changer.add(node, true);
            progress.stage(node.name(), "learner added");
            rejoin(
                    node,
                    MemberEditor.initialCluster(
                            lab, node, changer.client().members().orThrow()));
            changer.promote(learner, timeout);
            progress.stage(node.name(), "promoted to voter");
            new HealthWaiter(lab, progress, timeout).await(members(status, node));
        } catch (LabException e) {
            throw new LabException(
                    e.kind(), "%s%n`labctl replace %s` resumes from here.".formatted(e.getMessage(), node.name()), e);
        }
    }

    /**
     * Replaces several nodes. All are removed first, since a cluster accepts no new member while
     * another is down.
     */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        nodes.forEach(this::requireFullSpeed);
        if (nodes.size() > 1) {
            new LabPreflight(lab).checkIdle(nodes);
            if (nodes.containsAll(lab.spec().nodes())) {
                throw LabException.refused("no node would keep the data: leave one out");
            }
            removeMembers(nodes);
            for (var node : nodes) {
                stop(node);
            }
        }
        for (var node : nodes) {
            run(node);
        }
    }

    /** Only the first step: removes the nodes' members from the cluster. */
    public void removeMembers(List<NodeSpec> nodes) throws InterruptedException {
        for (var node : nodes) {
            var status = probeWithoutCopies(nodes);
            remove(new MemberEditor(lab, lab.client(contactNode(status, node))), status, node);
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
        var copies = nodes.stream().filter(it -> status.report(it).isCopy()).toList();
        if (copies.isEmpty()) {
            return status;
        }
        new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(copies);
        return new ClusterProbe(lab).examine();
    }

    /** Removes the member and disarms its corruption alarm. */
    private void remove(MemberEditor changer, LabStatus status, NodeSpec node) throws InterruptedException {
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
            if (membership.isVoter(node)) {
                check(status, node, membership);
            }
            changer.remove(member);
            progress.stage(node.name(), "member removed");
            client.update(it -> it.disarmCorrupt(member.id()));
        }
        client.update(it -> it.disarmCorrupt(NO_MEMBER));
    }

    private void check(LabStatus status, NodeSpec node, LabMembership membership) {
        var up = status.reports().stream()
                .filter(it -> it.knowsALeader()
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

    private void rejoin(NodeSpec node, String cluster) throws InterruptedException {
        lab.create(List.of(node), progress::note);
        lab.wipe(node);
        progress.stage(node.name(), "wiped: its data is deleted");
        lab.createJoining(node, cluster);
        new StartAction(lab, progress, timeout).run(List.of(node));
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
