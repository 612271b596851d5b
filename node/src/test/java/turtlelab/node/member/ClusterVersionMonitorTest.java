package turtlelab.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.state.Command;

final class ClusterVersionMonitorTest {
    private static final PeerConnectivity ALL_CONNECTED = _ -> Optional.of(Duration.ofSeconds(1));
    private static final PeerConnectivity NONE_CONNECTED = _ -> Optional.empty();

    private final FakeReplica replica = new FakeReplica();

    @Test
    void whatIsDecidedStays() {
        assertThat(ClusterVersionMonitor.due(replica, ALL_CONNECTED)).isEmpty();
        addAnother();
        assertThat(ClusterVersionMonitor.due(replica, NONE_CONNECTED)).isEmpty();
    }

    @Test
    void theVersionIsRaisedWhenEveryMemberWasSeen() {
        replica.execute(new Command.SetClusterVersion("3.0.0")).join();
        addAnother();
        assertThat(ClusterVersionMonitor.due(replica, NONE_CONNECTED)).isEmpty();
        assertThat(ClusterVersionMonitor.due(replica, ALL_CONNECTED)).contains("3.4.0");
    }

    @Test
    void beforeAnythingIsDecidedTheLowestWillDo() {
        replica.execute(new Command.SetClusterVersion("not_decided")).join();
        addAnother();
        assertThat(ClusterVersionMonitor.due(replica, NONE_CONNECTED)).contains("3.0.0");
    }

    @Test
    void theRunningMonitorDecides() throws InterruptedException {
        replica.execute(new Command.SetClusterVersion("not_decided")).join();
        try (var _ = ClusterVersionMonitor.start(replica, ALL_CONNECTED)) {
            eventually("the version is decided", () -> replica.state().clusterVersion(), "3.4.0"::equals);
        }
    }

    @Test
    void onlyTheLeaderDecides() {
        replica.execute(new Command.SetClusterVersion("3.0.0")).join();
        replica.loseLeader();
        assertThat(ClusterVersionMonitor.due(replica, ALL_CONNECTED)).isEmpty();
    }

    private void addAnother() {
        replica.change(new MembershipChange.AddVoter(new MemberId(7), List.of("http://h:1")))
                .join();
    }
}
