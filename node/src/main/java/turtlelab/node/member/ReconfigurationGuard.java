package turtlelab.node.member;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.quorum.Voters;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.state.MemberTable;
import turtlelab.node.state.MemberTable.MemberInfo;
import turtlelab.node.state.Rejection;

/**
 * etcd's strict reconfiguration check, which rejects changes that could lose quorum. A pure
 * function of the current membership and connections.
 */
final class ReconfigurationGuard {
    private static final Duration MIN_CONNECTED_TIME = Duration.ofSeconds(5);
    private static final double READY_FRACTION = 0.9;

    private final MemberId self;
    private final PeerConnectivity connectivity;
    private final boolean strict;
    private final int maxLearners;

    ReconfigurationGuard(MemberId self, PeerConnectivity connectivity, boolean strict, int maxLearners) {
        this.maxLearners = maxLearners;
        this.self = self;
        this.connectivity = connectivity;
        this.strict = strict;
    }

    Optional<Rejection> refuseAdd(MemberTable members, boolean learner) {
        if (strict && !learner && !enoughStartedToAdd(members)) {
            return Optional.of(Rejection.NOT_ENOUGH_STARTED_MEMBERS);
        }
        if (strict && steadyVoters(members) < voters(members).size()) {
            return Optional.of(Rejection.UNHEALTHY_CLUSTER);
        }
        var learners = members.list().stream().filter(MemberInfo::learner).count();
        return learner && learners >= maxLearners ? Optional.of(Rejection.TOO_MANY_LEARNERS) : Optional.empty();
    }

    Optional<Rejection> refuseRemove(MemberTable members, MemberId id) {
        var votes = members.find(id).filter(member -> !member.learner()).isPresent();
        if (!strict || !votes) {
            return Optional.empty();
        }
        var rest = voters(members).stream()
                .filter(member -> !member.id().equals(id))
                .toList();
        if (rest.isEmpty() || started(rest) < Voters.quorum(rest.size())) {
            return Optional.of(Rejection.NOT_ENOUGH_STARTED_MEMBERS);
        }
        // A member that is down is no part of the active quorum, so it is safe to remove.
        if (!id.equals(self) && connectivity.activeFor(id).isEmpty()) {
            return Optional.empty();
        }
        var voters = voters(members);
        return steadyVoters(members) - 1 < 1 + (voters.size() - 1) / 2
                ? Optional.of(Rejection.UNHEALTHY_CLUSTER)
                : Optional.empty();
    }

    /** Leader only, since only the leader knows a learner's progress. */
    Optional<Rejection> refusePromote(MemberTable members, RaftStatus leader, MemberId id) {
        var progress = leader.progress().get(id);
        if (progress != null && progress.matchIndex() < leader.lastIndex() * READY_FRACTION) {
            return Optional.of(Rejection.LEARNER_NOT_READY);
        }
        var voters = voters(members);
        return strict && started(voters) + 1 < Voters.quorum(voters.size() + 1)
                ? Optional.of(Rejection.NOT_ENOUGH_STARTED_MEMBERS)
                : Optional.empty();
    }

    /**
     * One member may always become two, though the second takes the quorum down until it starts.
     */
    private static boolean enoughStartedToAdd(MemberTable members) {
        var voters = voters(members);
        var started = started(voters);
        return (voters.size() == 1 && started == 1) || started >= Voters.quorum(voters.size() + 1);
    }

    private long steadyVoters(MemberTable members) {
        return voters(members).stream().filter(member -> steady(member.id())).count();
    }

    private boolean steady(MemberId id) {
        return id.equals(self)
                || connectivity
                        .activeFor(id)
                        .filter(up -> up.compareTo(MIN_CONNECTED_TIME) > 0)
                        .isPresent();
    }

    private static List<MemberInfo> voters(MemberTable members) {
        return members.list().stream().filter(member -> !member.learner()).toList();
    }

    private static long started(List<MemberInfo> members) {
        return members.stream().filter(MemberInfo::started).count();
    }
}
