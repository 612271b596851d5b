package turtlelab.common.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;

/** Tests that members which cannot respond to a joining node yet are not treated as dead. */
@Execution(ExecutionMode.CONCURRENT)
class LateMembersTest {

    private final FakeMemberSource source = new FakeMemberSource();
    private final RecordingClock clock = new RecordingClock();

    @AutoClose
    private final FakeHttpCluster cluster = new FakeHttpCluster();

    /** The port that the joiner tries when a member publishes no client URL. */
    private int defaultClientPort = FakeHttpCluster.CLOSED_PORT;

    private Duration probe = TestTimeouts.ofSeconds(30);

    private void bootstrap(int size) {
        for (int i = 1; i <= size; i++) {
            source.with(cluster.start(i));
        }
    }

    private JoinResult join(int number) throws InterruptedException {
        var own = List.of(cluster.peer(number));
        var request = new JoinRequest(
                new JoinRequest.LocalNode("n" + number, own, true, Optional.empty()),
                new JoinRequest.Options(JoinStrategy.ADD, true, false),
                new JoinRequest.Limits(JoinRequest.ANY_SIZE, defaultClientPort, Duration.ofSeconds(30), probe),
                ClientCredentials.NONE);
        return new Joiner(source, request, clock, new JoinJournal()).run();
    }

    /** Makes the members time out on the first probe. Later calls have the same timeout, so it outlasts a stall. */
    private void late() {
        probe = TestTimeouts.ofSeconds(4);
        cluster.late = () -> clock.nanos() == 0;
    }

    private void silent() {
        probe = Duration.ofMillis(100);
        defaultClientPort = cluster.clientPort(1);
        cluster.late = () -> true;
    }

    /** With a free slot at the discovery service, a second cluster would be bootstrapped. */
    @Test
    void aSlowClusterIsNotBootstrappedAgain() throws InterruptedException {
        bootstrap(3);
        source.listed.removeLast();
        late();
        assertThat(join(4)).isInstanceOf(JoinResult.Join.class);
    }

    @Test
    void aClusterThatAnswersLateIsNotDown() throws InterruptedException {
        bootstrap(3);
        late();
        assertThat(join(4)).isInstanceOf(JoinResult.Join.class);
    }

    @Test
    void anUnresponsiveMemberIsProbedForEightSeconds() throws InterruptedException {
        bootstrap(3);
        source.listed.removeLast();
        silent();
        assertThat(join(4)).isInstanceOf(JoinResult.Bootstrap.class);
        assertThat(Duration.ofNanos(clock.nanos())).isBetween(Duration.ofSeconds(8), Duration.ofSeconds(9));
    }

    @Test
    void aMemberWithAClosedPortIsNotAwaited() throws InterruptedException {
        bootstrap(3);
        source.listed.removeLast();
        cluster.killAll();
        assertThat(join(4)).isInstanceOf(JoinResult.Bootstrap.class);
        assertThat(clock.pauses).isEmpty();
    }

    /** While etcd waits for discovery, it listens but does not respond. */
    @Test
    void theSecondInitialMemberDoesNotWaitForTheFirst() throws InterruptedException {
        bootstrap(1);
        source.size = OptionalInt.of(3);
        silent();
        assertThat(join(2)).isInstanceOf(JoinResult.Bootstrap.class);
        assertThat(clock.pauses).isEmpty();
    }

    /**
     * Members of a discovery token start together, so any response means that the cluster exists.
     */
    @Test
    void aClusterInAnElectionIsNotBootstrappedAgain() throws InterruptedException {
        bootstrap(3);
        source.listed.removeLast();
        cluster.leaderless = () -> true;
        assertThat(join(4))
                .isInstanceOfSatisfying(
                        JoinResult.Refused.class, it -> assertThat(it.reason()).contains("Cluster is down"));
        assertThat(Duration.ofNanos(clock.nanos())).isGreaterThanOrEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void aClusterThatHasJustStartedIsNotBootstrappedAgain() throws InterruptedException {
        source.with(cluster.start(1)).with(cluster.start(2));
        cluster.starting = () -> clock.nanos() < Duration.ofSeconds(3).toNanos();
        assertThat(join(3)).isInstanceOf(JoinResult.Join.class);
    }

    /** DNS lists members before they start: the first may be waiting for this node's vote. */
    @Test
    void initialMembersInDnsDoNotWaitForALeader() throws InterruptedException {
        bootstrap(1);
        source.size = OptionalInt.empty();
        cluster.leaderless = () -> true;
        cluster.starting = () -> true;
        defaultClientPort = cluster.clientPort(1);
        assertThat(join(2)).isInstanceOf(JoinResult.Bootstrap.class);
        assertThat(clock.pauses).isEmpty();
    }

    @Test
    void aClusterInDnsThatElectsAnewIsJoined() throws InterruptedException {
        bootstrap(3);
        source.size = OptionalInt.empty();
        cluster.leaderless = () -> clock.nanos() < Duration.ofSeconds(3).toNanos();
        assertThat(join(4)).isInstanceOf(JoinResult.Join.class);
    }

    /** The others have run without it, and may need its vote now. */
    @Test
    void aLateInitialMemberInDnsStartsIfNoLeaderIsElected() throws InterruptedException {
        bootstrap(1);
        source.size = OptionalInt.empty();
        cluster.leaderless = () -> true;
        assertThat(join(2)).isInstanceOf(JoinResult.Bootstrap.class);
    }
}
