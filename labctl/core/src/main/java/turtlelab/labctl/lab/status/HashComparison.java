package turtlelab.labctl.lab.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import turtlelab.common.client.KeyHash;
import turtlelab.common.client.NodeStatus;
import turtlelab.common.quorum.Voters;
import turtlelab.drivers.api.NodeSpec;

/** A comparison of the members' keys, by hashes that were taken at one revision or at one applied index. */
public record HashComparison(Map<NodeSpec, KeyHash> hashes) {

    /** Whether an alarm or the revisions suggest that members differ. */
    static boolean isCalledFor(LabStatus status) {
        var reports = comparable(status);
        return reports.stream()
                        .anyMatch(it -> it.symptom() == Symptom.CORRUPT_ALARM || it.symptom() == Symptom.DIVERGED)
                || haveDifferentRevisions(
                        reports.stream().flatMap(it -> it.status().stream()).toList());
    }

    /** Whether two members have different revisions at one applied index. A write in progress can look like that. */
    public static boolean haveDifferentRevisions(List<NodeStatus> members) {
        var revisions = new HashMap<Long, Long>();
        for (var member : members) {
            if (member.revision() > 0
                    && member.appliedIndex() == member.commitIndex()
                    && revisions.computeIfAbsent(member.appliedIndex(), _ -> member.revision()) != member.revision()) {
                return true;
            }
        }
        return false;
    }

    /** The nodes that have responded as members of the main cluster. */
    static List<NodeReport> comparable(LabStatus status) {
        return status.members().stream()
                .filter(it -> it.status().isPresent())
                .flatMap(it -> it.node().stream())
                .map(status::report)
                .toList();
    }

    /**
     * Marks the members that differ from a majority of the started voters, or all of them if there is no such majority.
     */
    public LabStatus applyTo(LabStatus status) {
        var reports = comparable(status).stream()
                .filter(it -> hashes.containsKey(it.node()))
                .toList();
        var groups = reports.stream().collect(Collectors.groupingBy(this::hashOf));
        if (groups.size() < 2 || !isConclusive(reports)) {
            return status;
        }
        var majority = groups.values().stream()
                .filter(it ->
                        countVoters(it, status) >= Voters.quorum(status.voters().started()))
                .findFirst();
        var changed = new ArrayList<NodeReport>();
        for (var report : reports) {
            if (majority.isEmpty()) {
                changed.add(report.with(Symptom.DISPUTED, Symptom.DISPUTED.text() + ": it has " + describe(report)));
            } else if (!majority.get().contains(report)) {
                var others = majority.get().stream()
                        .map(it -> it.node().name())
                        .sorted()
                        .collect(Collectors.joining(", "));
                var reason = "%s: it has %s, against %s on %s"
                        .formatted(
                                Symptom.DIVERGED.text(),
                                describe(report),
                                describe(majority.get().getFirst()),
                                others);
                changed.add(report.with(Symptom.DIVERGED, reason));
            } else if (report.symptom() == Symptom.DIVERGED) { // A leader that differs raises alarms for the others.
                changed.add(report.with(Symptom.CORRUPT_ALARM));
            }
        }
        return status.with(changed);
    }

    /** Whether every member has told the same hash. A single member has nothing to differ from. */
    public boolean showsAgreement(LabStatus status) {
        return status.members().size() == 1
                || (hashes.size() == status.members().size()
                        && Set.copyOf(hashes.values()).size() == 1);
    }

    /** Whether this node has told a hash that no node outside its group has. */
    public boolean differsFromRest(NodeSpec node, List<NodeSpec> group) {
        var rest = new HashMap<>(hashes);
        group.forEach(rest::remove);
        return hashes.containsKey(node) && !rest.containsValue(hashes.get(node));
    }

    /** A hash depends on the last compaction, and versions of etcd differ in what a compaction leaves. */
    private boolean isConclusive(List<NodeReport> reports) {
        var compactions = reports.stream()
                .map(it -> hashOf(it).compactRevision())
                .distinct()
                .toList();
        long versions = reports.stream()
                .map(it -> it.status().map(NodeStatus::version))
                .distinct()
                .count();
        return compactions.size() == 1 && (versions == 1 || compactions.getFirst() == 0);
    }

    private static long countVoters(List<NodeReport> reports, LabStatus status) {
        return reports.stream()
                .flatMap(it -> status.member(it.node()).stream())
                .filter(MemberReport::isVoter)
                .count();
    }

    private KeyHash hashOf(NodeReport report) {
        return Objects.requireNonNull(hashes.get(report.node()));
    }

    private String describe(NodeReport report) {
        return "hash %d at revision %d"
                .formatted(hashOf(report).hash(), hashOf(report).revision());
    }
}
