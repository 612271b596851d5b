package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.quorum.QuorumGuard;
import turtlelab.join.quorum.Verdict;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.Membership;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.render.Progress;

/**
 * An action that replaces a node: it removes the member, wipes its data, adds it as a learner and promotes it once it has caught up. The node may be running, dead or without its disk. Repeating it resumes an interrupted replacement.
 */
public final class Replace {

    private static final Duration ENDING = Duration.ofSeconds(10);

    /**
 * The member ID of an alarm that names no member.
 */
    private static final String NOBODY = "0";

    private final LiveLab lab;
    private final Progress progress;
    private final Duration limit;

    /**
 * Creates the action.
 * @param limit timeout for the start and for catching up
 */
    public Replace(LiveLab lab, Progress progress, Duration limit) {
        this.lab = lab;
        this.progress = progress;
        this.limit = limit;
    }

    /**
     * Replaces the node.
     *
     * @throws LabFailure when that could cost the quorum, the cluster refuses, or the node does not
     *     come back
     */
    public void run(NodeSpec node) throws InterruptedException {
        requireFullSpeed(node);
        var look = Look.settled(lab);
        new Room(lab).checkIdle(List.of(node)); // before the member is removed
        var joining = new Joining(lab, lab.client(witness(look, node)), true);
        remove(joining, look, node);
        try {
            end(node);
            var learner = joining.add(node);
            progress.stage(node.name(), "learner added");
            begin(node, joining.cluster(node));
            joining.promote(learner, limit);
            progress.stage(node.name(), "promoted to voter");
            new AwaitHealthy(lab, progress, limit).of(members(look, node));
        } catch (LabFailure e) {
            throw new LabFailure(
                    e.kind(),
                    "%s%n`labctl replace %s` resumes from here."
                            .formatted(e.getMessage(), node.name()),
                    e);
        }
    }

    /**
 * Replaces several nodes. All are removed first, since a cluster accepts no new member while another is down.
 */
    public void run(List<NodeSpec> nodes) throws InterruptedException {
        nodes.forEach(this::requireFullSpeed);
        for (var node : nodes.stream().skip(1).toList()) {
            var look = Look.settled(lab);
            remove(new Joining(lab, lab.client(witness(look, node)), true), look, node);
        }
        for (var node : nodes) {
            run(node);
        }
    }

    private void requireFullSpeed(NodeSpec node) {
        lab.lodge().requireFullSpeed("`labctl replace " + node.name() + "` would time out");
    }

    /**
 * Another active member, preferably the leader.
 */
    private static NodeSpec witness(Look look, NodeSpec node) {
        return look.leader().stream()
                .filter(report -> !report.node().equals(node))
                .findFirst()
                .or(() -> others(look, node).stream().filter(NodeReport::takesPart).findFirst())
                .orElseThrow(
                        () ->
                                new LabFailure(
                                        LabFailure.Kind.REFUSED,
                                        ("no other member of the cluster is there to take %s's data"
                                             + " from: see `labctl status`, and start the others"
                                             + " with `labctl up`")
                                                .formatted(node.name())))
                .node();
    }

    private static List<NodeReport> others(Look look, NodeSpec node) {
        return look.reports().stream().filter(report -> !report.node().equals(node)).toList();
    }

    /**
 * Removes the member and disarms its corruption alarm.
 */
    private void remove(Joining joining, Look look, NodeSpec node) throws InterruptedException {
        var client = joining.client();
        var membership = Membership.require(lab, witness(look, node));
        var own = joining.member(lab.urls(node).peer());
        if (own.isPresent()) {
            var member = own.get();
            if (membership.isVoter(node)) {
                check(look, node, membership);
            }
            joining.remove(member);
            progress.stage(node.name(), "member removed");
            client.disarmCorrupt(member.id());
        }
        client.disarmCorrupt(NOBODY);
    }

    private void check(Look look, NodeSpec node, Membership membership) {
        var up =
                look.reports().stream()
                        .filter(NodeReport::takesPart)
                        .map(NodeReport::node)
                        .toList();
        if (QuorumGuard.remove(membership.count(up), up.contains(node))
                instanceof Verdict.Refused(var sums, var cure)) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "replacing %s now could cost the quorum. %s Instead: %s."
                            .formatted(node.name(), sums, cure));
        }
    }

    /**
 * A lost machine has no daemon to stop; it is recreated later.
 */
    private void end(NodeSpec node) throws InterruptedException {
        try {
            new Stop(lab, progress, ENDING).runOrKill(List.of(node));
        } catch (MachineLost _) {
            progress.stage(node.name(), "its machine is gone");
        }
    }

    private void begin(NodeSpec node, String cluster) throws InterruptedException {
        lab.create(List.of(node), progress::note);
        lab.wipe(node);
        progress.stage(node.name(), "wiped");
        lab.createJoining(node, cluster);
        new Start(lab, progress, limit).run(List.of(node));
    }

    /**
 * The previously active members and the replaced node.
 */
    private static List<NodeSpec> members(Look look, NodeSpec node) {
        return look.reports().stream()
                .filter(report -> report.takesPart() || report.node().equals(node))
                .map(NodeReport::node)
                .toList();
    }
}
