package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that grows a cluster by one node: it adds the member, then creates and starts the node.
 * A learner is promoted once it has caught up, and removed if it never does. A voter counts towards
 * quorum before it runs, so it is refused if the cluster could not tolerate that.
 */
public final class AddNodeAction {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Log lines saved from a node that is rolled back. */
    private static final int KEPT_LINES = 10_000;

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Options options;

    /** Creates the action with these options. */
    public AddNodeAction(LiveLab lab, ProgressReporter progress, Options options) {
        this.lab = lab;
        this.progress = progress;
        this.options = options;
    }

    /**
     * Options for adding a node.
     *
     * @param learner whether the node is promoted to voter only after it has caught up
     * @param startDelay delay between adding the member and starting it
     * @param timeout timeout for the start and for catching up
     */
    public record Options(boolean learner, Duration startDelay, Duration timeout) {

        /** Adds a learner, without a start delay. */
        public static Options learnerFirst(Duration timeout) {
            return new Options(true, Duration.ZERO, timeout);
        }
    }

    /**
     * Adds a node of this name on the next free addresses.
     *
     * @throws LabException when the name is taken, the cluster is not healthy, or it refuses
     */
    public NodeSpec run(String name) throws InterruptedException {
        lab.faultDaemon().requireFullSpeed("a new member would not catch up in time");
        var nodes = lab.spec().nodes();
        if (nodes.stream().anyMatch(node -> node.name().equals(name))) {
            throw LabException.refused("this lab has a node '%s' already: name another".formatted(name));
        }
        var status = new ClusterProbe(lab).settle();
        var node = NodeNumbering.named(name, nodes);
        new LabPreflight(lab).check(List.of(node));
        var leader = status.leader()
                .map(NodeReport::node)
                .orElseThrow(() -> LabException.refused(
                        "the cluster has no leader, so no member can be added: see `labctl status`"));
        var changer = new MemberEditor(lab, lab.client(leader));
        check(status, LabMembership.require(lab, leader));
        var cluster = changer.initialCluster(node);
        var member = changer.add(node, options.learner());
        progress.stage(name, options.learner() ? "learner added" : "member added");
        lab.time().pause(options.startDelay());
        try {
            lab.createJoining(node, cluster);
            new StartAction(lab, progress, options.timeout()).run(List.of(node));
            if (options.learner()) {
                changer.promote(member, options.timeout());
                progress.stage(name, "promoted to voter");
            }
        } catch (LabException e) {
            throw options.learner() ? rollBack(changer, member, node, e) : e;
        }
        return node;
    }

    /**
     * Removes a learner that failed to join, since only one learner is allowed at a time.
     *
     * @return the failure, pointing to the saved log
     */
    private LabException rollBack(MemberEditor changer, RemoteMember member, NodeSpec node, LabException cause)
            throws InterruptedException {
        try {
            changer.remove(member);
            new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(List.of(node));
            var gone = lab.driver().location(node).log().toString();
            var kept = lab.folder().saveLog(node.name(), lab.lastLogLines(node, KEPT_LINES));
            lab.remove(node);
            progress.note("%s has been removed from the cluster and the lab".formatted(node.name()));
            var text = String.valueOf(cause.getMessage())
                    .replace(gone, kept.toString())
                    .replace("`labctl logs %s`".formatted(node.name()), kept.toString());
            return new LabException(cause.kind(), text, cause);
        } catch (LabException e) {
            cause.addSuppressed(e);
            return cause;
        }
    }

    /** Consults the quorum guard. etcd itself also refuses while any member is down. */
    private void check(LabStatus status, LabMembership membership) {
        var voters = membership.count(status.reports().stream()
                .filter(NodeReport::isHealthy)
                .map(NodeReport::node)
                .toList());
        var verdict = options.learner()
                ? QuorumGuard.addLearner(voters, membership.members().size() - voters.count())
                : QuorumGuard.addVoter(voters);
        switch (verdict) {
            case QuorumVerdict.Refused(var reason, var fix) ->
                throw LabException.refused(
                        "adding a member now could cost the quorum. %s Instead: %s.".formatted(reason, fix));
            case QuorumVerdict.Allowed(var _, var warning) -> warning.ifPresent(progress::note);
        }
        if (!status.isHealthy()) {
            throw LabException.refused("a node is added to a healthy cluster only: see `labctl status`");
        }
    }
}
