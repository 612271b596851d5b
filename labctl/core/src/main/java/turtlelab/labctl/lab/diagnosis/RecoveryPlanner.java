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
 * The part of the plan for a cluster that cannot regain its quorum. It goes on with the highest revision.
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
        var remark = "to restore the lab from a copy of its database, which has the highest readable revision, %d."
                + " The old data is moved aside";
        return RepairStep.run(Action.RESTORE, "restart", "--from", source.node().name())
                .withRemark(remark.formatted(revisionOf(source)))
                .withLoss(Loss.LAST_WRITES);
    }

    private RepairStep beginAgain() {
        if (evidence.nodes().stream().anyMatch(it -> it.data().database() instanceof DatabaseState.Unchecked)) {
            return RepairStep.manual(
                    Action.INVESTIGATE,
                    "labctl could not check the databases: find the one with the highest revision with"
                            + " `etcdutl snapshot status`, and restore the cluster from a copy of it");
        }
        return RepairStep.run(Action.BEGIN_EMPTY, "restart", "--empty")
                .withRemark("to begin again, since no node has a readable database (if you have a snapshot,"
                        + " pass --from FILE instead). The old data is moved aside")
                .withLoss(Loss.ALL_KEYS);
    }

    private long revisionOf(NodeReport report) {
        return evidence.revisionOf(report.node());
    }
}
