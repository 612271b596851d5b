package turtlelab.common.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.membership.join.FakeHttpCluster.Loss;

/** Tests of replacing a dead leader while members still forward calls to it. */
class LostCallsTest {
    private final FakeMemberSource source = new FakeMemberSource();
    private final RecordingClock clock = new RecordingClock();

    @AutoClose
    private final FakeHttpCluster cluster = new FakeHttpCluster();

    @BeforeEach
    void theFirstHasDied() {
        source.size = OptionalInt.of(3);
        source.with(cluster.start(1)).with(cluster.start(2)).with(cluster.start(3));
        cluster.kill(1);
    }

    @ParameterizedTest
    @EnumSource
    void theLockRequestIsRetried(Loss loss) throws InterruptedException {
        cluster.loses("/v3/kv/txn", loss, 2);
        isReplacedOnce();
    }

    @ParameterizedTest
    @EnumSource
    void theStaleEntryIsRemovedOnce(Loss loss) throws InterruptedException {
        cluster.loses("/v3/cluster/member/remove", loss, 1);
        isReplacedOnce();
    }

    @ParameterizedTest
    @EnumSource
    void theNewcomerIsAddedOnce(Loss loss) throws InterruptedException {
        cluster.loses("/v3/cluster/member/add", loss, 1);
        isReplacedOnce();
    }

    @ParameterizedTest
    @EnumSource
    void aPeerUrlUpdateIsRetried(Loss loss) throws InterruptedException {
        cluster.loses("/v3/cluster/member/update", loss, 1);
        var localNode = new JoinRequest.LocalNode("n1", List.of(cluster.peer(9)), false, Optional.of(1L));
        assertThat(join(localNode)).isInstanceOf(JoinResult.Join.class);
        assertThat(cluster.named("n1").peerUrls()).containsExactly(cluster.peer(9));
    }

    @Test
    void retriesStopAfterTwelveSeconds() throws InterruptedException {
        cluster.loses("/v3/cluster/member/remove", Loss.REQUEST, 1000);
        assertThat(join(wiped()))
                .isInstanceOfSatisfying(
                        JoinResult.Refused.class,
                        it -> assertThat(it.reason()).startsWith("Cluster cannot commit changes"));
        assertThat(Duration.ofNanos(clock.nanos())).hasSeconds(12);
    }

    private void isReplacedOnce() throws InterruptedException {
        assertThat(join(wiped()))
                .isInstanceOfSatisfying(
                        JoinResult.Join.class,
                        it -> assertThat(it.id()).isEqualTo(cluster.named("").id()));
        assertThat(cluster.changes).containsExactly("remove n1", "add [%s] as learner".formatted(cluster.peer(1)));
        assertThat(source.notes).containsExactly("forget 1", "note n1=" + cluster.peer(1));
    }

    private JoinRequest.LocalNode wiped() {
        return new JoinRequest.LocalNode("n1", List.of(cluster.peer(1)), true, Optional.empty());
    }

    private JoinResult join(JoinRequest.LocalNode localNode) throws InterruptedException {
        var options = new JoinRequest.Options(JoinStrategy.REPLACE, true, false);
        var limits = new JoinRequest.Limits(
                3, FakeHttpCluster.CLOSED_PORT, Duration.ofSeconds(30), TestTimeouts.ofSeconds(30));
        return new Joiner(
                        source,
                        new JoinRequest(localNode, options, limits, ClientCredentials.NONE),
                        clock,
                        new JoinJournal())
                .run();
    }
}
