package turtlelab.labctl.lab.diagnosis;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.cert.CertProblem;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cert.LabCa;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;

/**
 * Everything that a diagnosis is derived from.
 *
 * @param certificates those of a lab with TLS
 * @param divergedReplacement a node that has differed from the older members since it was replaced
 * @param interruptedRestore the arguments of a {@code labctl restart} that has moved data and has not finished
 * @param restoredMachines the nodes whose machines have returned to a snapshot since labctl last started them
 * @param differences a line for each key in which the members differ, if no majority of them agrees
 * @param next the node that {@code labctl add} would create, if a member waits at its address
 */
record Evidence(
        LabStatus status,
        List<NodeEvidence> nodes,
        List<Certificate> certificates,
        LabConditions conditions,
        Set<Fact> facts,
        Optional<NodeSpec> divergedReplacement,
        Optional<List<String>> interruptedRestore,
        List<NodeSpec> restoredMachines,
        List<String> differences,
        Optional<NextNode> next) {

    /** A statement about the whole lab that was found to be true. */
    enum Fact {
        /** Nodes run, but the fault daemon, which relays their Raft messages, has died. */
        RELAY_DOWN,
        /** All members are known to have the same keys. */
        HASHES_AGREE,
        /** The member list is that of a new cluster, which most nodes were never part of. */
        NEW_MINORITY,
        /** The lab remembers that its nodes have formed a cluster. */
        HAS_RUN
    }

    /** The state of one certificate. */
    record Certificate(CertSubject subject, CertProblem defect, long daysLeft) {
        /** Whether it keeps the node from its peers or from labctl. */
        boolean blocks(NodeSpec node) {
            return !defect.isNone()
                    && (subject.matches(node.name())
                            || subject.equals(LabCa.SELF)
                            || subject.equals(CertSubject.CLIENT_NO_CN));
        }
    }

    record NextNode(String name, MemberReport member) {}

    boolean shows(Fact fact) {
        return facts.contains(fact);
    }

    NodeEvidence of(NodeSpec node) {
        return nodes.stream().filter(it -> it.node().equals(node)).findFirst().orElseThrow();
    }

    /** The revision that a node reports, or else that of its database; 0 if neither is known. */
    long revisionOf(NodeSpec node) {
        long reported = status.report(node).status().map(NodeStatus::revision).orElse(0L);
        return reported > 0 ? reported : of(node).data().database().revision();
    }

    /**
     * Whether the voters other than these nodes are enough for a quorum. Without a member list, all nodes count as
     * voters.
     */
    boolean hasQuorumWithout(Collection<NodeSpec> excluded) {
        if (status.members().isEmpty()) {
            return nodes.size() - Set.copyOf(excluded).size() >= Voters.quorum(nodes.size());
        }
        long left = status.members().stream()
                .filter(MemberReport::isVoter)
                .filter(it ->
                        it.node().isPresent() ? !excluded.contains(it.node().get()) : status.runs(it))
                .count();
        return left >= status.voters().quorum();
    }

    /** Whether every node that responds has told the size of its database, and all of them pass this test. */
    boolean doAllDatabases(Predicate<DatabaseUsage> test) {
        var responding = nodes.stream()
                .filter(it -> status.report(it.node()).status().isPresent())
                .toList();
        return responding.stream()
                .allMatch(it ->
                        !it.log().run().lacksHeap() && it.usage().filter(test).isPresent());
    }

    /** A sentence, with its leading full stop, if moving the data of these nodes aside deletes an earlier copy. */
    String describeDisplacedCopies(Collection<NodeSpec> moved) {
        var names = nodes.stream()
                .filter(it -> moved.contains(it.node()) && it.data().displacesOldCopy())
                .map(it -> it.node().name())
                .toList();
        return names.isEmpty() ? "" : ". That deletes the copy that was kept earlier on " + String.join(", ", names);
    }

    /** Whether another node runs under this one's member ID. */
    boolean hasRunningCopy(NodeSpec node) {
        return status.member(node)
                .filter(it -> !status.findCopies(it).isEmpty())
                .isPresent();
    }
}
