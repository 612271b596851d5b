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
 * Grows a cluster by one node: makes it known as a member, then creates and starts it. As a learner
 * it gets its vote when it has caught up, and nobody notices; one that never gets so far is removed
 * again. A voter counts in the quorum before it helps it, so a cluster that could not bear that is
 * left alone.
 */
public final class Add {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Of the log of a node that is removed again. */
    private static final int KEPT_LINES = 10_000;

    private final LiveLab lab;
    private final Progress progress;
    private final Manner manner;

    /** A growth of a lab, in a manner. */
    public Add(LiveLab lab, Progress progress, Manner manner) {
        this.lab = lab;
        this.progress = progress;
        this.manner = manner;
    }

    /**
     * How to grow.
     *
     * @param learner whether the newcomer gets its vote only when it has caught up
     * @param hesitation between making it known and starting it, as people hesitate
     * @param limit of the start, and of catching up
     */
    public record Manner(boolean learner, Duration hesitation, Duration limit) {

        /** Without a vote at first, and at once. */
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
        lab.lodge().requireFullSpeed("a newcomer would not catch up in time");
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
                progress.stage(name, "has its vote");
            }
        } catch (LabFailure e) {
            throw manner.learner() ? takeBack(client, member, node, e) : e;
        }
        return node;
    }

    /**
     * A learner that does not come does no harm; but only one at a time may be on its way.
     *
     * @return why, naming its log where that is kept
     */
    private LabFailure takeBack(NodeClient client, Member member, NodeSpec node, LabFailure why)
            throws InterruptedException {
        try {
            expect(client.removeMember(member.id()));
            new Stop(lab, progress, PATIENCE).runOrKill(List.of(node));
            var gone = lab.driver().place(node).log().toString();
            var kept = lab.folder().keepLog(node.name(), lab.lastLogLines(node, KEPT_LINES));
            lab.forget(node);
            progress.note("%s is no member any more, and has been removed".formatted(node.name()));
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

    /** Asks the guard; and etcd refuses on its own while any member is down. */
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
