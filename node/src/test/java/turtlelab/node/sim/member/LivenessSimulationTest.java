package turtlelab.node.sim.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.state.Command;

/**
 * Liveness under slow links and disks: every request succeeds at its first attempt. The election
 * timeout is 200 ms. More seeds: {@code -Dliveness.first=K -Dliveness.seeds=N}.
 */
class LivenessSimulationTest {
    private static final int REQUESTS = 20;
    private static final long LEASE = 4711;

    static LongStream seeds() {
        long first = Long.getLong("liveness.first", 1);
        return LongStream.range(
                first, first + Long.getLong("liveness.seeds", ThoroughMode.times(4, 40)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyLinearizableReadSucceeds(long seed) {
        var cluster = new SlowCluster(seed);
        cluster.slowLinks(400);
        cluster.slowDisks(150);
        for (int i = 0; i < REQUESTS; i++) {
            var _ = cluster.anyMember().execute(new Command.GrantLease(LEASE + i, 600));
            cluster.idle(500);
            assertThat(cluster.await(cluster.anyMember().readIndex()).confirmed()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyKeepaliveSucceeds(long seed) {
        var cluster = new SlowCluster(seed);
        cluster.slowLinks(400);
        cluster.slowDisks(150);
        cluster.await(cluster.leader().execute(new Command.GrantLease(LEASE, 3)));
        assertKeptAlive(cluster, cluster.anyMember());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaseSurvivesAStalledDiskAtTheLeader(long seed) {
        var cluster = new SlowCluster(seed);
        cluster.slowLinks(40);
        var stalled = cluster.leader();
        var follower = cluster.anyFollower();
        cluster.await(stalled.execute(new Command.GrantLease(LEASE, 3)));
        cluster.stallDisk(stalled);
        cluster.await(follower.execute(new Command.GrantLease(LEASE + 1, 600)));

        assertKeptAlive(cluster, follower);
        assertThat(cluster.leader()).isNotSameAs(stalled);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyLeadershipTransferSucceeds(long seed) {
        var cluster = new SlowCluster(seed);
        cluster.slowLinks(50);
        cluster.slowDisks(10);
        for (int i = 0; i < REQUESTS; i++) {
            cluster.idle(500);
            var target = cluster.anyFollower();
            assertThat(cluster.await(cluster.leader().transferLeadership(target.self()))).isEmpty();
            assertThat(cluster.leader()).isSameAs(target);
        }
    }

    private static void assertKeptAlive(SlowCluster cluster, LocalReplica member) {
        for (int i = 0; i < REQUESTS; i++) {
            cluster.idle(1_000);
            assertThat(cluster.await(cluster.lessor(member).keepAlive(LEASE)))
                    .isInstanceOf(LeaseResult.Alive.class);
        }
    }
}
