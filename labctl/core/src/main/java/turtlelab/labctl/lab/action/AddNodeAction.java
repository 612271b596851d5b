package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.NodeLog;
import turtlelab.labctl.lab.NodeNumbering;
import turtlelab.labctl.lab.SharedLoopback;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.preflight.LabPreflight;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.Symptom;
import turtlelab.labctl.render.ProgressReporter;

/**
 * An action that grows a cluster by one node: it adds the member, then creates and starts the node.
 * A learner is promoted once it has caught up, and removed if it never does. A voter counts towards
 * quorum before it runs, so it is refused if the cluster could not tolerate that.
 */
public final class AddNodeAction {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The name under which the lab remembers a node until it has been rolled back. */
    private static final String ROLLBACK = "rollback";

    private final LiveLab lab;
    private final ProgressReporter progress;
    private final Options options;
    private final Function<LabStatus, LabDiagnosis> diagnose;

    /** Creates the action. The diagnosis explains a refusal. */
    public AddNodeAction(
            LiveLab lab, ProgressReporter progress, Options options, Function<LabStatus, LabDiagnosis> diagnose) {
        this.diagnose = diagnose;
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
    public record Options(boolean learner, Duration startDelay, Duration timeout) {}

    /**
     * Adds a node on the next free addresses, or continues with the member that an earlier attempt has left.
     *
     * @param name empty for the node whose add was interrupted, or else the next free name
     * @throws LabException when the name is taken, the cluster is not healthy, or it refuses
     */
    public NodeSpec run(String name) throws InterruptedException {
        lab.faultDaemon().requireFullSpeed("a new member would not catch up in time");
        var status = finishRollback(new ClusterProbe(lab).examine());
        var node = chooseNode(name, status);
        boolean isNew = !lab.spec().nodes().contains(node);
        var pending = findPending(node, status);
        if (!isNew && pending.isEmpty()) {
            throw refuseName(node, status);
        }
        if (isNew) {
            new LabPreflight(lab).check(List.of(node));
        }
        if (status.split().isPresent()
                || status.members().stream().anyMatch(it -> it.correctPeerUrl().isPresent())) {
            throw refuse("a new member could not join", status);
        }
        var member = pending.isPresent() ? pending.get() : addMember(node, status);
        progress.stage(
                node.name(), (member.learner() ? "learner " : "member ") + (pending.isPresent() ? "found" : "added"));
        lab.time().pause(options.startDelay());
        // Only a voter may be started without a leader, which it then helps to elect.
        var changer = member.learner() ? Optional.of(editorAtLeader(status)) : Optional.<MemberEditor>empty();
        try {
            if (!member.started()) {
                var members =
                        status.members().stream().map(MemberReport::member).toList();
                lab.createJoining(node, MemberEditor.initialCluster(lab, node, members));
            }
            new StartAction(lab, progress, options.timeout()).run(List.of(node));
            if (changer.isPresent()) {
                changer.get().promote(member, options.timeout());
                progress.stage(node.name(), "promoted to voter");
            }
        } catch (LabException e) {
            throw changer.isPresent() && isNew ? rollBack(changer.get(), member, node, e) : e;
        }
        return node;
    }

    /** Ctrl-C also ends the launcher of a node, and then the rollback that this failure has begun. */
    private LabStatus finishRollback(LabStatus status) throws InterruptedException {
        var name = lab.folder().saved(ROLLBACK);
        if (name.isEmpty() || !status.hasLeader()) {
            return status;
        }
        for (var report : status.reports()) {
            if (report.node().name().equals(name.get()) && report.symptom() == Symptom.REMOVED) {
                new NodeRetirement(lab, progress).run(report.node());
            }
        }
        lab.folder().forget(ROLLBACK);
        return new ClusterProbe(lab).examine();
    }

    private static LabException refuseName(NodeSpec node, LabStatus status) {
        var fix = status.report(node).symptom() == Symptom.REMOVED
                ? "`labctl replace %1$s` makes it a member again, and `labctl remove %1$s` frees the name"
                        .formatted(node.name())
                : "name another";
        return LabException.refused("this lab has a node '%s' already: %s".formatted(node.name(), fix));
    }

    private NodeSpec chooseNode(String name, LabStatus status) {
        var nodes = lab.spec().nodes();
        for (var node : nodes) {
            if (name.isEmpty()
                    ? findPending(node, status).isPresent()
                    : node.name().equals(name)) {
                return node;
            }
        }
        try {
            var next = name.isEmpty() ? NodeNumbering.nextUnused(nodes) : NodeNumbering.named(name, nodes);
            var _ = lab.spec()
                    .withNodes(Stream.concat(nodes.stream(), Stream.of(next)).toList());
            return SharedLoopback.ofThisMachine().place(lab.spec(), next);
        } catch (IllegalArgumentException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION, "no node can follow the last one: " + e.getMessage(), e);
        }
    }

    /** The member at the node's URL, if it has yet to start or to be promoted. */
    private Optional<RemoteMember> findPending(NodeSpec node, LabStatus status) {
        return status.members().stream()
                .map(MemberReport::member)
                .filter(it -> it.peerUrls().contains(lab.urls(node).peer()) && (it.learner() || !it.started()))
                .findFirst();
    }

    private RemoteMember addMember(NodeSpec node, LabStatus status) throws InterruptedException {
        var changer = editorAtLeader(status);
        check(status);
        return changer.add(node, options.learner());
    }

    private MemberEditor editorAtLeader(LabStatus status) {
        var leader = status.leader()
                .orElseThrow(() -> refuse("the cluster has no leader, so no member can be added", status));
        return new MemberEditor(lab, lab.client(leader.node()));
    }

    private LabException refuse(String why, LabStatus status) {
        return LabException.refused(diagnose.apply(status).explain(why));
    }

    /**
     * Removes a learner that failed to join, since only one learner is allowed at a time.
     *
     * @return the failure, pointing to the saved log
     */
    private LabException rollBack(MemberEditor changer, RemoteMember member, NodeSpec node, LabException cause)
            throws InterruptedException {
        try {
            lab.folder().save(ROLLBACK, node.name());
            changer.remove(member);
            new StopAction(lab, progress, STOP_TIMEOUT).runOrKill(List.of(node));
            var gone = lab.driver().location(node).log().toString();
            var log = new NodeLog(lab, node).findLast(NodeRetirement.KEPT_LINES);
            var kept = lab.folder().saveLog(node.name(), log.orElse(List.of("the log could not be read")));
            lab.remove(node);
            lab.folder().forget(ROLLBACK);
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
    private void check(LabStatus status) {
        var verdict = QuorumGuard.add(status.voters(), status.learnerCount(), options.learner());
        switch (verdict) {
            case QuorumVerdict.Refused(var reason, var fix) ->
                throw refuse(
                        "adding a member now could cost the quorum. %s Instead, %s".formatted(reason, fix), status);
            case QuorumVerdict.Allowed(var _, var warning) -> warning.ifPresent(progress::note);
        }
        if (!status.isHealthy()) {
            throw refuse("a node is added to a healthy cluster only", status);
        }
    }
}
