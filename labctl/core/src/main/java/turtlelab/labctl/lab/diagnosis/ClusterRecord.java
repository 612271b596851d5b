package turtlelab.labctl.lab.diagnosis;

import java.util.Optional;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.client.RemoteMember;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeHealth;
import turtlelab.labctl.lab.status.NodeReport;
import turtlelab.labctl.lab.status.Symptom;

/** What a lab remembers of its cluster, because no snapshot can show it later. */
public record ClusterRecord(LiveLab lab) {
    private static final String CLUSTER_ID = "cluster-id";
    private static final String DIVERGED = "diverged-replacement";

    /**
     * Remembers the cluster's ID if all nodes are its members. A stopped node cannot tell which cluster it belongs to.
     */
    public void recordIfWhole(LabStatus status) {
        if (status.split().isEmpty()
                && status.reports().stream()
                        .allMatch(it -> status.member(it.node()).isPresent())) {
            fetchId(status).ifPresent(it -> lab.folder().save(CLUSTER_ID, it));
        }
    }

    /** Whether the lab's nodes have formed a cluster, whose data they should therefore have. */
    public boolean hasRun() {
        return findId().isPresent();
    }

    /** Forgets the cluster, when its nodes are about to begin a new one on purpose. */
    public void forget() {
        lab.folder().save(CLUSTER_ID, "");
    }

    private Optional<String> findId() {
        return lab.folder().saved(CLUSTER_ID).filter(it -> !it.isEmpty());
    }

    /**
     * Whether the leader's cluster is another than the last one that had all nodes, and lacks at least half of them.
     */
    boolean isNewMinority(LabStatus status) {
        long members = status.reports().stream()
                .filter(it -> status.member(it.node()).isPresent())
                .count();
        var known = findId();
        return 2 * members <= status.reports().size()
                && known.isPresent()
                && fetchId(status).filter(it -> !it.equals(known.get())).isPresent();
    }

    private Optional<String> fetchId(LabStatus status) {
        return status.leader().flatMap(it -> LabMembership.fetchClusterId(lab, it.node()));
    }

    /**
     * Remembers a member whose keys differed right after it had replayed the cluster's log. That log then lacks writes
     * which the other members' databases have, so another replacement would end the same way.
     */
    public void recordDiverged(RemoteMember member) {
        lab.folder().save(DIVERGED, member.hex());
    }

    /** The node of such a member, if it is still there and still differs. */
    Optional<NodeSpec> findDiverged(LabStatus status) {
        var id = lab.folder().saved(DIVERGED).orElse("");
        return status.members().stream()
                .filter(it -> it.member().hex().equals(id))
                .flatMap(it -> it.node().stream())
                .filter(it -> differs(status.report(it), status))
                .findFirst();
    }

    /** If the new members are the majority, it is an old one with a higher revision that counts as corrupt. */
    private static boolean differs(NodeReport replacement, LabStatus status) {
        long revision = replacement.status().map(NodeStatus::revision).orElse(Long.MAX_VALUE);
        return replacement.health() == NodeHealth.CORRUPT
                || status.reports().stream()
                        .filter(it -> it.symptom() == Symptom.DIVERGED)
                        .flatMap(it -> it.status().stream())
                        .anyMatch(it -> it.revision() > revision);
    }
}
