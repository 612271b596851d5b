package turtlelab.labctl.quorum;

import java.util.List;
import java.util.Optional;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;

/** A what-if analysis that applies the quorum guard to the current state of a live cluster. */
public record QuorumWhatIf(LabStatus cluster) {

    /** The effect of stopping these members' daemons now. */
    public QuorumVerdict stopping(List<String> names) {
        var stopping = names.stream().map(this::find).distinct().toList();
        return QuorumGuard.lose(cluster.voters(), cluster.countVotesAtRisk(stopping));
    }

    /** The effect of removing this member. */
    public QuorumVerdict removing(String name) {
        var status = find(name);
        return status.member().learner()
                ? new QuorumVerdict.Allowed(name + " is a learner: it has no vote.", Optional.empty())
                : QuorumGuard.remove(cluster.voters(), cluster.countVotesAtRisk(List.of(status)) > 0);
    }

    /** The effect of adding a member that may never start. */
    public QuorumVerdict adding(boolean asLearner) {
        return QuorumGuard.add(cluster.voters(), cluster.learnerCount(), asLearner);
    }

    private MemberReport find(String name) {

        return cluster.members().stream()
                .filter(status ->
                        status.name().equals(name) || status.member().hex().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    private LabException unknown(String name) {
        var known = cluster.members().stream().map(MemberReport::name).sorted().toList();
        return LabException.invalid(
                "the cluster has no member '%s'; its members are %s".formatted(name, String.join(", ", known)));
    }
}
