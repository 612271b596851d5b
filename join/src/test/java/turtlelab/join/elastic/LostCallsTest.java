package turtlelab.join.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import turtlelab.join.base.HandClock;
import turtlelab.join.elastic.FakeCluster.Loss;

/**
 * Tests of replacing a dead leader while members still forward calls to it.
 */
class LostCallsTest {
    private final FakeSource source = new FakeSource();
    private final HandClock clock = new HandClock();
    private final FakeCluster cluster = new FakeCluster(19, 3);

    @BeforeEach
    void theFirstHasDied() {
        source.size = OptionalInt.of(3);
        source.with(cluster.peer(1)).with(cluster.peer(2)).with(cluster.peer(3));
        cluster.kill(1);
    }

    @AfterEach
    void end() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void theLockIsAskedForAgain(Loss loss) throws InterruptedException {
        cluster.loses("/v3/kv/txn", loss, 2);
        isReplacedOnce();
    }

    @ParameterizedTest
    @EnumSource
    void theFormerSelfIsRemovedOnce(Loss loss) throws InterruptedException {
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
    void aMoveIsToldAgain(Loss loss) throws InterruptedException {
        cluster.loses("/v3/cluster/member/update", loss, 1);
        var own = new JoinRequest.Own("n1", List.of(cluster.peer(9)), false, Optional.of(1L));
        assertThat(join(own)).isInstanceOf(JoinResult.Join.class);
        assertThat(cluster.named("n1").peerUrls()).containsExactly(cluster.peer(9));
    }

    @Test
    void aClusterThatAnswersNoChangeIsGivenUpAfterTwelveSeconds() throws InterruptedException {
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
        assertThat(cluster.changes)
                .containsExactly("remove n1", "add [%s] as learner".formatted(cluster.peer(1)));
        assertThat(source.notes).containsExactly("forget 1", "note n1=" + cluster.peer(1));
    }

    private JoinRequest.Own wiped() {
        return new JoinRequest.Own("n1", List.of(cluster.peer(1)), true, Optional.empty());
    }

    private JoinResult join(JoinRequest.Own own) throws InterruptedException {
        var manner = new JoinRequest.Manner(Strategy.REPLACE, true, false);
        var limits = new JoinRequest.Limits(3, 2379, Duration.ofSeconds(30), Duration.ofSeconds(2));
        return new Joiner(source, new JoinRequest(own, manner, limits), clock, new Journal()).run();
    }
}
