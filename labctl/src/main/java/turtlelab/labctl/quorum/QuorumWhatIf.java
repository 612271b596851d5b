package turtlelab.labctl.quorum;

import java.util.List;
import java.util.function.Predicate;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.client.MembershipStatus.Probed;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.quorum.QuorumGuard;
import turtlelab.common.quorum.QuorumVerdict;
import turtlelab.drivers.exec.LabException;

/** A what-if analysis that applies the quorum guard to the current state of a live cluster. */
public record QuorumWhatIf(MembershipStatus cluster) {

    /** The effect of stopping these members' daemons now. */
    public QuorumVerdict stopping(List<String> names) {
        var stopping = names.stream().map(this::find).distinct().toList();
        var voting = stopping.stream()
                .filter(status -> status.health().alive() && !status.member().learner())
                .count();
        return QuorumGuard.lose(cluster.voters(), (int) voting);
    }

    /** The effect of removing this member. */
    public QuorumVerdict removing(String name) {
        var status = find(name);
        return status.member().learner()
                ? new QuorumVerdict.Allowed(name + " is a learner: it has no vote.", java.util.Optional.empty())
                : QuorumGuard.remove(cluster.voters(), !status.health().dead());
    }

    /** The effect of adding a member that may never start. */
    public QuorumVerdict adding(boolean asLearner) {
        return asLearner
                ? QuorumGuard.addLearner(cluster.voters(), cluster.learners())
                : QuorumGuard.addVoter(cluster.voters());
    }

    private Probed find(String name) {
        Predicate<RemoteMember> matches =
                member -> member.name().equals(name) || member.hex().equals(name);
        return cluster.members().stream()
                .filter(status -> matches.test(status.member()))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    private LabException unknown(String name) {
        var known = cluster.members().stream()
                .map(status -> status.member().displayName())
                .sorted()
                .toList();
        return LabException.invalid(
                "the cluster has no member '%s'; its members are %s".formatted(name, String.join(", ", known)));
    }
}
