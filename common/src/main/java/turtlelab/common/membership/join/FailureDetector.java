package turtlelab.common.membership.join;

import java.time.Duration;
import java.util.List;
import turtlelab.common.base.Clock;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.LivenessProbe;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.client.RemoteMember;

/**
 * A detector that confirms a member is dead and not just slow: several consecutive probes must fail
 * over a period, and no other member may be connected to it.
 */
final class FailureDetector {
    private static final int PROBES = 4;

    private final LivenessProbe probe;
    private final Clock clock;
    private final Duration deadAfter;
    private final JoinJournal journal;

    FailureDetector(LivenessProbe probe, Duration deadAfter, JoinJournal journal) {
        this.probe = probe;
        this.clock = probe.clock();
        this.deadAfter = deadAfter;
        this.journal = journal;
    }

    /** Returns the suspects that are confirmed dead, in order. */
    List<RemoteMember> confirm(List<RemoteMember> suspects, MembershipStatus status) throws InterruptedException {
        var left = suspects;
        var begin = clock.nanos();
        for (int round = 1; !left.isEmpty(); round++) {
            var now = left;
            var health = probe.check(now);
            left = now.stream()
                    .filter(member -> health.get(now.indexOf(member)).dead())
                    .filter(member -> !seenByOthers(member, status))
                    .toList();
            now.stream()
                    .filter(member -> !health.get(now.indexOf(member)).dead())
                    .forEach(member -> journal.note(member.displayName() + " is not dead after all"));
            if (round >= PROBES && clock.since(begin).compareTo(deadAfter) >= 0) {
                break;
            }
            clock.pause(deadAfter.dividedBy(PROBES - 1));
        }
        left.forEach(member -> journal.note("%s is dead: no response to %d probes over %.1f s"
                .formatted(member.displayName(), PROBES, deadAfter.toMillis() / 1000.0)));
        return left;
    }

    private boolean seenByOthers(RemoteMember suspect, MembershipStatus status) {
        for (var probed : status.members()) {
            if (!probed.health().alive()) {
                continue;
            }
            var others = new GatewayCluster(probe.config().at(probed.member().clientUrls())).activePeers();
            if (others.getOrDefault(suspect.id(), false)) {
                journal.note("%s does not answer us, but %s is connected to it: not dead"
                        .formatted(suspect.displayName(), probed.member().displayName()));
                return true;
            }
        }
        return false;
    }
}
