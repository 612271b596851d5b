package turtlelab.node.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.consensus.StateMachine.RoleChange;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.replica.Outcome;
import turtlelab.node.state.ApplyResult;
import turtlelab.node.state.Command;
import turtlelab.node.state.Rejection;
import turtlelab.node.state.auth.AuthInfo;
import turtlelab.node.state.mvcc.Operation;

/** Tests lease timing: on the leader, within its term, and never too early. */
class LessorTest {
    private static final MemberId OTHER = new MemberId(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final FakeReplica replica = new FakeReplica();
    private final ManualNodeTime time = new ManualNodeTime();
    private final FakeLeaseForwarder other = new FakeLeaseForwarder();
    private final Lessor lessor = lessor(Duration.ofSeconds(1));

    @AfterEach
    void close() {
        lessor.close();
    }

    @Test
    void aLeaseExpiresWhenItsTimeIsUpAndNotBefore() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        put("k", 7);
        lessor.tick();
        advance(Duration.ofSeconds(10));
        lessor.tick();
        assertThat(leases()).containsExactly(7L);
        advance(Duration.ofMillis(1));
        lessor.tick();
        assertThat(leases()).isEmpty();
        assertThat(lessor.expired()).isEqualTo(1);
    }

    @Test
    void aKeepaliveResetsTheTtlWithoutALogEntry() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        var before = replica.state().appliedIndex();
        for (int i = 0; i < 5; i++) {
            advance(Duration.ofSeconds(9));
            lessor.tick();
            assertThat(lessor.keepAlive(7).join()).isEqualTo(running(10, 10));
        }
        assertThat(replica.state().appliedIndex()).isEqualTo(before);
        assertThat(lessor.renewed()).isEqualTo(5);
    }

    @Test
    void anExpiredLeaseIsNotKeptAlive() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        lessor.tick();
        advance(Duration.ofSeconds(10));
        assertThat(lessor.keepAlive(7).join()).isEqualTo(new LeaseResult.NotFound());
        assertThat(lessor.timeToLive(7, true).join()).isEqualTo(new LeaseResult.NotFound());
        assertThat(lessor.keepAlive(8).join()).isEqualTo(new LeaseResult.NotFound());
    }

    @Test
    void aNewLeaderStartsEveryLeaseAfresh() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        lessor.tick();
        advance(Duration.ofSeconds(9));
        follow();
        lead();
        advance(Duration.ofSeconds(9));
        lessor.tick();
        assertThat(leases()).containsExactly(7L);
    }

    @Test
    void aFollowerExpiresNothing() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        lessor.tick();
        follow();
        advance(Duration.ofDays(1));
        lessor.tick();
        assertThat(leases()).containsExactly(7L);
    }

    @Test
    void aLeaderOfAnEarlierTermThatDoesNotKnowItYetLetsNothingExpire() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        lessor.tick();
        advance(Duration.ofDays(1));
        replica.becomeLeader();
        lessor.tick();
        assertThat(leases()).containsExactly(7L);
    }

    @Test
    void aLeaderWithoutAQuorumAcknowledgesNoKeepalive() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        assertThat(lessor.keepAlive(7).join()).isEqualTo(running(10, 10));
        replica.holdReads();

        assertThat(lessor.keepAlive(7)).isNotDone();
        assertThat(lessor.timeToLive(7, false)).isNotDone();
    }

    @Test
    void atMostAThousandLeasesExpireInASecond() {
        lead();
        for (int id = 1; id <= 1_500; id++) {
            lessor.grant(id, 10, AuthInfo.ANONYMOUS).join();
        }
        lessor.tick();
        advance(Duration.ofSeconds(11));
        for (int tick = 0; tick < 10; tick++) {
            lessor.tick();
        }
        assertThat(leases()).hasSize(500);
    }

    @Test
    void shortAndInvalidTtlsAreRaisedAndHugeOnesRefused() {
        lead();
        assertThat(lessor.grant(0, -5, AuthInfo.ANONYMOUS).join().ttlSeconds()).isEqualTo(2);
        assertThat(lessor.grant(0, 1, AuthInfo.ANONYMOUS).join().id()).isPositive();
        assertThat(lessor(Duration.ofMillis(1001))
                        .grant(5, 0, AuthInfo.ANONYMOUS)
                        .join()
                        .ttlSeconds())
                .isEqualTo(2);
        assertThat(lessor(Duration.ofMillis(1400))
                        .grant(6, 0, AuthInfo.ANONYMOUS)
                        .join()
                        .ttlSeconds())
                .isEqualTo(3);
        assertThat(lessor.grant(-9, 9_000_000_000L, AuthInfo.ANONYMOUS).join().id())
                .isEqualTo(-9);
        lessor.tick();
        assertThat(lessor.keepAlive(-9).join()).isEqualTo(running(9_000_000_000L, 9_000_000_000L));
        assertThat(lessor.grant(9, 9_000_000_001L, AuthInfo.ANONYMOUS).join().outcome())
                .isInstanceOfSatisfying(
                        Outcome.Applied.class,
                        applied -> assertThat(applied.result())
                                .isEqualTo(new ApplyResult.Refused(Rejection.LEASE_TTL_TOO_LARGE)));
    }

    @Test
    void theRemainingTtlIsReportedInWholeSecondsWithTheKeys() {
        lead();
        lessor.grant(7, 10, AuthInfo.ANONYMOUS).join();
        put("b", 7);
        put("a", 7);
        lessor.tick();
        advance(Duration.ofMillis(1_500));
        assertThat(lessor.timeToLive(7, false).join()).isEqualTo(running(8, 10));
        assertThat(lessor.timeToLive(7, true).join())
                .isEqualTo(new LeaseResult.Alive(8, 10, List.of(Bytes.utf8("a"), Bytes.utf8("b"))));
    }

    @Test
    void leasesAreListedByTheTimeTheyHaveLeft() {
        lead();
        lessor.grant(1, 30, AuthInfo.ANONYMOUS).join();
        lessor.grant(2, 10, AuthInfo.ANONYMOUS).join();
        lessor.grant(3, 20, AuthInfo.ANONYMOUS).join();
        assertThat(lessor.list()).containsExactly(2L, 3L, 1L);
        advance(Duration.ofSeconds(5));
        lessor.keepAlive(2).join();
        advance(Duration.ofSeconds(2));
        assertThat(lessor.list()).containsExactly(2L, 3L, 1L);
        advance(Duration.ofSeconds(2));
        lessor.keepAlive(3).join();
        lessor.keepAlive(2).join();
        assertThat(lessor.list()).containsExactly(2L, 3L, 1L);
    }

    @Test
    void aFollowerBatchesConcurrentRequests() {
        followAnother();
        var first = lessor.keepAlive(1);
        var second = lessor.keepAlive(2);
        var third = lessor.keepAlive(3);
        assertThat(other.asked).containsExactly(List.of(1L));
        other.respond(running(5, 5));
        assertThat(first.join()).isEqualTo(running(5, 5));
        assertThat(other.asked).containsExactly(List.of(1L), List.of(2L, 3L));
        other.respond(new LeaseResult.NotFound(), running(6, 6));
        assertThat(second.join()).isEqualTo(new LeaseResult.NotFound());
        assertThat(third.join()).isEqualTo(running(6, 6));
    }

    @Test
    void aFollowerRetriesAnUnresponsiveLeaderUntilTheDeadline() {
        followAnother();
        var answer = lessor.keepAlive(1);
        other.dropRequest();
        lessor.tick();
        assertThat(other.asked).hasSize(2);
        other.respond(running(5, 5));
        assertThat(answer.join()).isEqualTo(running(5, 5));

        var late = lessor.keepAlive(1);
        other.dropRequest();
        advance(TIMEOUT);
        lessor.tick();
        assertThat(late.join()).isEqualTo(new LeaseResult.TimedOut());
    }

    @Test
    void aTimeoutWithoutALeaderReportsTheReason() {
        replica.loseLeader();
        var answer = lessor.keepAlive(1);
        advance(TIMEOUT);
        lessor.tick();
        assertThat(answer.join()).isEqualTo(new LeaseResult.Failed(RaftRefusal.NO_LEADER));
    }

    @Test
    void excessRequestsAreRefusedAndCloseFailsTheRest() {
        replica.loseLeader();
        var results = new ArrayList<CompletableFuture<LeaseResult>>();
        for (int i = 0; i < LeaseBatcher.MAX_WAITING; i++) {
            results.add(lessor.keepAlive(i));
        }
        assertThat(lessor.keepAlive(1).join()).isEqualTo(new LeaseResult.Failed(RaftRefusal.OVERLOADED));
        lessor.close();
        assertThat(results)
                .allSatisfy(answer -> assertThat(answer.join()).isEqualTo(new LeaseResult.Failed(RaftRefusal.STOPPED)));
    }

    @Test
    void anIdThatIsTakenIsDrawnAgainUnlessTheClientChoseIt() {
        var drawn = new ArrayDeque<>(List.of(7L, 7L, 7L, 8L));
        try (var unlucky = lessor(Duration.ofSeconds(1), () -> 2 * (drawn.remove() - 1))) {
            assertThat(unlucky.grant(0, 10, AuthInfo.ANONYMOUS).join().id()).isEqualTo(7);
            assertThat(unlucky.grant(0, 10, AuthInfo.ANONYMOUS).join().id()).isEqualTo(8);
            assertThat(unlucky.grant(8, 10, AuthInfo.ANONYMOUS).join().outcome())
                    .isInstanceOfSatisfying(
                            Outcome.Applied.class,
                            told -> assertThat(told.result())
                                    .isEqualTo(new ApplyResult.Refused(Rejection.LEASE_EXISTS)));
        }
        assertThat(leases()).containsExactly(7L, 8L);
    }

    /** Most random generators can give two concurrent threads the same number. */
    @Test
    void theRandomGeneratorIsUsedByOneThreadAtATime() throws Exception {
        var draws = new AtomicInteger();
        var released = new CompletableFuture<Void>();
        RandomGenerator random = () -> {
            long value = 4L * draws.incrementAndGet();
            released.join();
            return value;
        };
        try (var shared = lessor(Duration.ofSeconds(1), random)) {
            Runnable grant = () -> shared.grant(0, 10, AuthInfo.ANONYMOUS).join();
            var first = Thread.ofPlatform().start(grant);
            var second = Thread.ofPlatform().unstarted(grant);
            try {
                eventually("the first client draws", () -> draws.get() == 1);
                second.start();
                eventually(
                        "the second client draws or waits",
                        () -> draws.get() > 1 || second.getState() == Thread.State.BLOCKED);
                assertThat(draws).hasValue(1);
            } finally {
                released.complete(null);
            }
            first.join();
            second.join();
        }
        assertThat(draws).hasValue(2);
    }

    private Lessor lessor(Duration electionTimeout) {
        return lessor(electionTimeout, new Random(1));
    }

    private Lessor lessor(Duration electionTimeout, RandomGenerator random) {
        return new Lessor(replica, other, new Lessor.Options(time, random, electionTimeout, TIMEOUT));
    }

    private void lead() {
        lessor.roleChanged(new RoleChange(RaftRole.LEADER, term(), FakeReplica.SELF));
    }

    private void follow() {
        lessor.roleChanged(new RoleChange(RaftRole.FOLLOWER, term(), MemberId.NONE));
        replica.becomeLeader();
    }

    /** Makes this member follow another leader. */
    private void followAnother() {
        var voter = new MembershipChange.AddVoter(OTHER, List.of("http://10.0.0.2:2380"));
        replica.change(voter).join();
        replica.follow(OTHER);
    }

    private long term() {
        return replica.status().term();
    }

    private void advance(Duration duration) {
        time.advance(duration);
    }

    private List<Long> leases() {
        return replica.state().leases().grantedFrom(0).stream()
                .map(each -> each.id())
                .toList();
    }

    private void put(String key, long lease) {
        var put = new Operation.Put(Bytes.utf8(key), Bytes.EMPTY, lease, false, false, false);
        replica.execute(new Command.Write(put)).join();
    }

    private static LeaseResult running(long left, long granted) {
        return new LeaseResult.Alive(left, granted, List.of());
    }
}
