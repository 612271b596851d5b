package turtlelab.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.RaftStatus;
import turtlelab.node.transport.PeerStatus;

final class LeaderStatusLoggerTest {
    @Test
    void missingMembersAreNamedWithTheReason() {
        var peers = List.of(peer(2, true, ""), peer(3, false, "connection refused"));
        assertThat(LeaderStatusLogger.noLeaderMessage(status(3), peers))
                .isEqualTo("no leader yet: 2 of 3 members reachable, 2 needed; missing:"
                        + " 3 at http://h3:2380 (connection refused)");
    }

    @Test
    void aJoiningNodeWaitsForTheLeader() {
        assertThat(LeaderStatusLogger.noLeaderMessage(status(0), List.of()))
                .isEqualTo("not yet a member: waiting for the leader of the cluster to connect");
    }

    private static PeerStatus peer(int id, boolean active, String problem) {
        var address = new PeerStatus.Address(new MemberId(id), UrlSet.parse("http://h" + id + ":2380"));
        var activeFor = active ? Optional.of(Duration.ofSeconds(1)) : Optional.<Duration>empty();
        return new PeerStatus(address, activeFor, Optional.empty(), problem);
    }

    private static RaftStatus status(int voters) {
        var members = new TreeMap<MemberId, Peer>();
        for (int i = 1; i <= voters; i++) {
            var id = new MemberId(i);
            members.put(id, new Peer(id, List.of("http://h" + i + ":2380"), false));
        }
        return new RaftStatus(
                new MemberId(1),
                RaftRole.FOLLOWER,
                MemberId.NONE,
                1,
                0,
                0,
                0,
                new Membership(members, Set.of()),
                Map.of());
    }
}
