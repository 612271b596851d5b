package turtlelab.labctl.lab.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.diagnosis.RepairStep.Action;
import turtlelab.labctl.lab.diagnosis.RepairStep.Loss;
import turtlelab.labctl.lab.status.ClusterSplit;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;

/**
 * The part of the plan for a cluster that cannot regain its quorum. It uses an intact WAL first, and else goes on with
 * the highest revision. Among members that differ without a majority, it lets the user choose.
 *
 * @param unusable the nodes that cannot take part with the data that they have
 */
record RecoveryPlanner(Evidence evidence, List<NodeSpec> unusable) {

    /**
     * No steps if the other voters are enough for a quorum, whether or not they form one now, and can repair the rest.
     */
    List<RepairStep> plan() {
        var status = evidence.status();
        if (evidence.hasQuorumWithout(unusable)) {
            return evidence.divergedReplacement().flatMap(this::findSource).map(this::restore).stream()
                    .toList();
        }
        if (status.voters().hasQuorum() && status.otherMembers().stream().anyMatch(it -> !status.runs(it))) {
            return List.of(); // A node whose keys differ still votes, so the absent members can be dealt with first.
        }
        var replayable = unusable.stream()
                .filter(it -> evidence.of(it).data().canReplayWal())
                .toList();
        if (!replayable.isEmpty()) {
            return List.of(RepairStep.run(Action.REPLAY_WAL, "start", "--from-wal")
                    .on(replayable)
                    .withRemark("to build the database again from the WAL,"
                            + " which is intact and begins with the first entry"));
        }
        var disputed = status.reports().stream()
                .filter(it -> it.symptom() == Symptom.DISPUTED)
                .toList();
        return disputed.isEmpty() ? continueWithNewest() : List.of(chooseAmong(disputed));
    }

    /** Not even a higher revision shows which is right, since a member may have applied a write that others did not. */
    private RepairStep chooseAmong(List<NodeReport> disputed) {
        var choices = disputed.stream()
                .map(it -> RepairStep.run(
                                Action.RESTORE, "restart", "--from", it.node().name())
                        .withRemark("(revision %d)".formatted(revisionOf(it)))
                        .withLoss(Loss.UNSHARED_KEYS))
                .toList();
        return RepairStep.choose(
                "labctl cannot tell which member is right. A restore gives all nodes the keys of one, and moves their"
                        + " old data aside" + describeDisplacedCopies() + ". Choose by the keys that differ",
                choices);
    }

    private String describeDisplacedCopies() {
        return evidence.describeDisplacedCopies(
                evidence.nodes().stream().map(NodeEvidence::node).toList());
    }

    private List<RepairStep> continueWithNewest() {
        var status = evidence.status();
        var survivors = new ArrayList<>(status.reports());
        survivors.removeIf(it -> it.process().isEmpty()
                || unusable.contains(it.node())
                || status.member(it.node()).filter(MemberReport::isVoter).isEmpty());
        var next = evidence.next().filter(it -> it.member().isVoter());
        if (next.isPresent() && survivors.size() + 1 == status.voters().quorum()) {
            return List.of(addNextNode(next.get()));
        }
        var byData = Comparator.comparingLong(this::revisionOf)
                .thenComparingLong(
                        it -> it.status().map(NodeStatus::commitIndex).orElse(0L));
        var newest = Collections.max(status.reports(), byData);
        var survivor = survivors.stream().max(byData);
        // A survivor is preferred, since it also has the writes that are only in its WAL.
        if (survivor.isPresent()
                && (revisionOf(survivor.get()) == 0 || revisionOf(survivor.get()) == revisionOf(newest))) {
            return forceNewCluster(survivor.get());
        }
        return List.of(revisionOf(newest) > 0 ? restore(newest) : beginAgain());
    }

    /** The newest of the members whose keys this replacement has not received, whether or not they are the majority. */
    private Optional<NodeReport> findSource(NodeSpec replacement) {
        boolean isOutvoted = unusable.contains(replacement);
        return evidence.status().reports().stream()
                .filter(it -> isOutvoted ? !unusable.contains(it.node()) : it.symptom() == Symptom.DIVERGED)
                .max(Comparator.comparingLong(this::revisionOf));
    }

    static RepairStep addNextNode(Evidence.NextNode next) {
        return RepairStep.run(Action.CHANGE_MEMBER, "add", next.name()).withRemark("to start the new member");
    }

    /** A sentence for those who have restored a snapshot without the flags that name the members. */
    static String restoreHint(LabStatus status) {
        return status.split().filter(ClusterSplit::sharesMemberId).isEmpty()
                ? ""
                : " (to restore by hand, give each node its own --name and --initial-advertise-peer-urls,"
                        + " and all the same --initial-cluster)";
    }

    private List<RepairStep> forceNewCluster(NodeReport survivor) {
        var name = survivor.node().name();
        var steps = new ArrayList<RepairStep>();
        if (survivor.status().isPresent()) {
            var endpoint = evidence.of(survivor.node()).network().endpoint();
            steps.add(RepairStep.run(
                    Action.SAVE_SNAPSHOT, "ctl", "--endpoints", endpoint, "snapshot", "save", "before-recovery.db"));
        }
        steps.add(RepairStep.run(Action.STOP, "stop"));
        steps.add(RepairStep.run(Action.FORCE_NEW_CLUSTER, "start", name, "--force-new-cluster")
                .withRemark("to go on with it alone, unless the missing members can come back"
                        + restoreHint(evidence.status()))
                .withLoss(Loss.UNSHARED_KEYS));
        return steps;
    }

    private RepairStep restore(NodeReport source) {
        long revision = revisionOf(source);
        var equals = evidence.status().reports().stream()
                .filter(it -> !it.equals(source) && revisionOf(it) == revision)
                .map(it -> it.node().name())
                .toList();
        var remark = "to restore the lab from a copy of its database, which has the revision %d%s."
                + " The old data is moved aside%s";
        var tie = equals.isEmpty() ? "" : ", like that of " + String.join(" and ", equals);
        return RepairStep.run(Action.RESTORE, "restart", "--from", source.node().name())
                .withRemark(remark.formatted(revision, tie, describeDisplacedCopies()))
                .withLoss(Loss.LAST_WRITES);
    }

    private RepairStep beginAgain() {
        if (evidence.nodes().stream().anyMatch(it -> it.data().database() instanceof DatabaseState.Unchecked)) {
            return RepairStep.manual(
                    Action.INVESTIGATE,
                    "labctl could not check the databases: find the one with the highest revision with"
                            + " `etcdutl snapshot status`, and restore the cluster from a copy of it");
        }
        var empty = RepairStep.run(Action.BEGIN_EMPTY, "restart", "--empty").withLoss(Loss.ALL_KEYS);
        if (evidence.nodes().stream()
                .allMatch(it -> !it.data().hasWal() && it.data().database() instanceof DatabaseState.Absent)) {
            var putBack = RepairStep.manual(
                    Action.REPAIR_HOST, "put the data back, as by mounting its volume, and ask again");
            return RepairStep.choose(
                    "labctl cannot tell whether the data is lost or only elsewhere",
                    List.of(putBack, empty.withRemark("to begin again (with a snapshot, pass --from FILE instead)")));
        }
        return empty.withRemark("to begin again, since no node has a readable database (if you have a snapshot,"
                + " pass --from FILE instead). The old data is moved aside" + describeDisplacedCopies());
    }

    private long revisionOf(NodeReport report) {
        return evidence.revisionOf(report.node());
    }
}
