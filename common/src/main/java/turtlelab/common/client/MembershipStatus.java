package turtlelab.common.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import turtlelab.common.base.Clock;
import turtlelab.common.quorum.Voters;

/** A snapshot of a cluster's members and their health. */
public record MembershipStatus(List<Probed> members) {
    public MembershipStatus {
        members = List.copyOf(members);
    }

    /** A member and its probe result. */
    public record Probed(RemoteMember member, ProbedHealth health) {}

    /** Lists the members of any cluster, and probes them with its client's configuration. */
    public static MembershipStatus of(GatewayCluster cluster)
            throws IOException, GatewayException, InterruptedException {
        return of(cluster, new LivenessProbe(Clock.SYSTEM, cluster.config()));
    }

    /** Lists the members and probes them all. */
    public static MembershipStatus of(GatewayCluster cluster, LivenessProbe probe)
            throws IOException, GatewayException, InterruptedException {
        var members = cluster.members();
        var health = probe.check(members);
        var probed = new ArrayList<Probed>();
        for (int i = 0; i < members.size(); i++) {
            probed.add(new Probed(members.get(i), health.get(i)));
        }
        return new MembershipStatus(probed);
    }

    /** A copy without the members that have these IDs. */
    public MembershipStatus without(Set<Long> gone) {
        return new MembershipStatus(members.stream()
                .filter(probed -> !gone.contains(probed.member().id()))
                .toList());
    }

    /** The voter counts for the quorum guard. */
    public Voters voters() {
        var voters =
                members.stream().filter(probed -> !probed.member().learner()).toList();
        var started =
                voters.stream().filter(probed -> probed.member().started()).count();
        var voting = voters.stream().filter(probed -> probed.health().alive()).count();
        return new Voters((int) started, (int) (voters.size() - started), (int) voting);
    }

    public int learners() {
        return (int)
                members.stream().filter(probed -> probed.member().learner()).count();
    }
}
