package turtlelab.labctl.lab.action;

import static turtlelab.labctl.lab.action.Joining.expect;

import java.time.Duration;
import java.util.List;
import turtlelab.ctl.client.Member;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.quorum.QuorumGuard;
import turtlelab.join.quorum.Verdict;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbers;
import turtlelab.labctl.lab.look.Look;
import turtlelab.labctl.lab.look.Membership;
import turtlelab.labctl.lab.look.NodeReport;
import turtlelab.labctl.lab.room.Room;
import turtlelab.labctl.render.Progress;

/**
 * An action that grows a cluster by one node: it adds the member, then creates and starts the node. A learner is promoted once it has caught up, and removed if it never does. A voter counts towards quorum before it runs, so it is refused if the cluster could not tolerate that.
 */
public final class Add {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
 * Log lines saved from a node that is rolled back.
 */
    private static final int KEPT_LINES = 10_000;

    private final LiveLab lab;
    private final Progress progress;
    private final Manner manner;

    /**
 * Creates the action with these options.
 */
    public Add(LiveLab lab, Progress progress, Manner manner) {
        this.lab = lab;
        this.progress = progress;
        this.manner = manner;
    }

    /**
 * Options for adding a node.
 * @param learner whether the node is promoted to voter only after it has caught up
 * @param hesitation delay between adding the member and starting it
 * @param limit timeout for the start and for catching up
 */
    public record Manner(boolean learner, Duration hesitation, Duration limit) {

        /**
 * Adds a learner, without a start delay.
 */
        public static Manner learnerFirst(Duration limit) {
            return new Manner(true, Duration.ZERO, limit);
        }
    }

    /**
     * Adds a node of this name on the next free addresses.
     *
     * @throws LabFailure when the name is taken, the cluster is not healthy, or it refuses
     */
    public NodeSpec run(String name) throws InterruptedException {
        lab.lodge().requireFullSpeed("a new member would not catch up in time");
        var nodes = lab.lab().nodes();
        if (nodes.stream().anyMatch(node -> node.name().equals(name))) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "this lab has a node '%s' already: name another".formatted(name));
        }
        var look = Look.settled(lab);
        var node = NodeNumbers.named(name, nodes);
        new Room(lab).check(List.of(node));
        var witness =
                look.leader()
                        .map(NodeReport::node)
                        .orElseThrow(
                                () ->
                                        new LabFailure(
                                                LabFailure.Kind.REFUSED,
                                                "the cluster has no leader, so no member can be"
                                                        + " added: see `labctl status`"));
        var client = lab.client(witness);
        var joining = new Joining(lab, client, manner.learner());
        check(look, Membership.require(lab, witness));
        var cluster = joining.cluster(node);
        var member = joining.add(node);
        progress.stage(name, manner.learner() ? "learner added" : "member added");
        lab.time().pause(manner.hesitation());
        try {
            lab.createJoining(node, cluster);
            new Start(lab, progress, manner.limit()).run(List.of(node));
            if (manner.learner()) {
                joining.promote(member, manner.limit());
                progress.stage(name, "promoted to voter");
            }
        } catch (LabFailure e) {
            throw manner.learner() ? takeBack(client, member, node, e) : e;
        }
        return node;
    }

    /**
 * Removes a learner that failed to join, since only one learner is allowed at a time.
 * @return the failure, pointing to the saved log
 */
    private LabFailure takeBack(NodeClient client, Member member, NodeSpec node, LabFailure why)
            throws InterruptedException {
        try {
            expect(client.removeMember(member.id()));
            new Stop(lab, progress, PATIENCE).runOrKill(List.of(node));
            var gone = lab.driver().place(node).log().toString();
            var kept = lab.folder().keepLog(node.name(), lab.lastLogLines(node, KEPT_LINES));
            lab.forget(node);
            progress.note("%s has been removed from the cluster and the lab".formatted(node.name()));
            var text =
                    String.valueOf(why.getMessage())
                            .replace(gone, kept.toString())
                            .replace("`labctl logs %s`".formatted(node.name()), kept.toString());
            return new LabFailure(why.kind(), text, why);
        } catch (LabFailure e) {
            why.addSuppressed(e);
            return why;
        }
    }

    /**
 * Consults the quorum guard. etcd itself also refuses while any member is down.
 */
    private void check(Look look, Membership membership) {
        var voters =
                membership.count(
                        look.reports().stream()
                                .filter(NodeReport::isHealthy)
                                .map(NodeReport::node)
                                .toList());
        var verdict =
                manner.learner()
                        ? QuorumGuard.addLearner(
                                voters, membership.members().size() - voters.count())
                        : QuorumGuard.addVoter(voters);
        switch (verdict) {
            case Verdict.Refused(var sums, var cure) ->
                    throw new LabFailure(
                            LabFailure.Kind.REFUSED,
                            "adding a member now could cost the quorum. %s Instead: %s."
                                    .formatted(sums, cure));
            case Verdict.Allowed(var _, var warning) -> warning.ifPresent(progress::note);
        }
        if (!look.allMembersHealthy()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "a node is added to a healthy cluster only: see `labctl status`");
        }
    }
}
