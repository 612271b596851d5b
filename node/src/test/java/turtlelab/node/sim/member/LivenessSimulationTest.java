package turtlelab.node.sim.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.common.fixture.ThoroughMode;
import turtlelab.node.base.Bytes;
import turtlelab.node.consensus.raft.RaftLimits;
import turtlelab.node.lease.LeaseResult;
import turtlelab.node.replica.LocalReplica;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;

/**
 * Liveness under slow links and disks: every request succeeds at its first attempt. The election
 * timeout is 200 ms. More seeds: {@code -Dliveness.first=K -Dliveness.seeds=N}.
 */
class LivenessSimulationTest {
    private static final int REQUESTS = 20;
    private static final long LEASE = 4711;

    static LongStream seeds() {
        long first = Long.getLong("liveness.first", 1);
        return LongStream.range(first, first + Long.getLong("liveness.seeds", ThoroughMode.times(4, 40)));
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
            assertThat(cluster.await(cluster.anyMember().readIndex()).confirmed())
                    .isTrue();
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
            assertThat(cluster.await(cluster.leader().transferLeadership(target.self())))
                    .isEmpty();
            assertThat(cluster.leader()).isSameAs(target);
        }
    }

    /** During the transfer, ten times as much is written as the log in memory holds. */
    @ParameterizedTest
    @MethodSource("seeds")
    void oneSnapshotIsEnoughWhileAWriterNeverStops(long seed) {
        var cluster = new SlowCluster(
                seed, it -> it.setLimits(new RaftLimits(4_000, 256, 16_000, 1 << 20, 1_000, 20, 20_000, 1_000)));
        var follower = cluster.anyFollower();
        cluster.isolate(follower);
        for (int i = 0; i < 60; i++) {
            cluster.await(cluster.leader().execute(put("old" + i, 10_000)));
        }
        cluster.repeat(20, () -> {
            var _ = cluster.leader().execute(put("new", 800));
        });
        cluster.advance(500);
        cluster.reconnect(follower, 150_000);
        cluster.advance(14_000);
        assertThat(LongStream.of(follower.metrics()
                                .applying()
                                .snapshots()
                                .received()
                                .counts())
                        .sum())
                .isEqualTo(1);
        assertThat(cluster.leader().state().appliedIndex() - follower.state().appliedIndex())
                .isLessThan(20);
        assertThat(cluster.await(follower.readIndex()).confirmed()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaseThatAFollowerRevokedIsGoneAtALeaderWithASlowDisk(long seed) {
        var cluster = new SlowCluster(seed);
        var leader = cluster.leader();
        cluster.slowDisk(leader, 40);
        for (long id = LEASE; id < LEASE + REQUESTS; id++) {
            cluster.await(leader.execute(new Command.GrantLease(id, 600)));
            assertThat(cluster.await(cluster.lessor(leader).keepAlive(id))).isInstanceOf(LeaseResult.Alive.class);
            cluster.await(cluster.anyFollower().execute(new Command.RevokeLease(id)));
            var timeToLive = cluster.lessor(leader).timeToLive(id, false);
            assertThat(cluster.await(cluster.lessor(leader).keepAlive(id))).isEqualTo(new LeaseResult.NotFound());
            assertThat(cluster.await(timeToLive)).isEqualTo(new LeaseResult.NotFound());
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyOneOfManyConcurrentTimeToLiveCallsSucceeds(long seed) {
        var cluster = new SlowCluster(seed);
        cluster.slowLinks(200);
        cluster.await(cluster.leader().execute(new Command.GrantLease(LEASE, 600)));
        var lessor = cluster.lessor(cluster.anyMember());
        var calls = Stream.generate(() -> lessor.timeToLive(LEASE, false))
                .limit(200)
                .toList();
        assertThat(calls).allMatch(call -> cluster.await(call) instanceof LeaseResult.Alive);
    }

    private static Command put(String key, int bytes) {
        return new Command.Write(
                new Operation.Put(Bytes.utf8(key), Bytes.wrap(new byte[bytes]), 0, false, false, false));
    }

    private static void assertKeptAlive(SlowCluster cluster, LocalReplica member) {
        for (int i = 0; i < REQUESTS; i++) {
            cluster.idle(1_000);
            assertThat(cluster.await(cluster.lessor(member).keepAlive(LEASE))).isInstanceOf(LeaseResult.Alive.class);
        }
    }
}
