package turtlelab.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.MemberTable.MemberInfo;

/** Keepalives that a follower has forwarded to a leader that does not respond. */
class ForwardedKeepAliveTest {
    private static final MemberId FIRST = new MemberId(2);
    private static final MemberId SECOND = new MemberId(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final FakeReplica replica = new FakeReplica();
    private final ManualNodeTime time = new ManualNodeTime();
    private final List<MemberId> called = new ArrayList<>();
    private final Lessor lessor = new Lessor(
            replica, new UnresponsiveLeader(), new Lessor.Options(time, new Random(1), Duration.ofSeconds(1), TIMEOUT));

    @BeforeEach
    void followTheFirstLeader() {
        for (var id : List.of(FIRST, SECOND)) {
            replica.change(new MembershipChange.AddVoter(id, List.of("http://n" + id)))
                    .join();
        }
        replica.follow(FIRST);
    }

    @AfterEach
    void close() {
        lessor.close();
    }

    @Test
    void aNewLeaderIsCalledWithoutWaitingForTheOldOne() {
        assertThat(lessor.keepAlive(7)).isNotDone();
        lessor.tick();
        assertThat(called).containsExactly(FIRST);

        replica.follow(SECOND);
        lessor.tick();
        assertThat(called).containsExactly(FIRST, SECOND);
    }

    @Test
    void aKeepaliveInFlightTimesOutAtItsOwnDeadline() {
        var answer = lessor.keepAlive(7);
        time.advance(TIMEOUT);
        lessor.tick();
        assertThat(answer).isCompletedWithValue(new LeaseResult.TimedOut());
    }

    private final class UnresponsiveLeader implements LeaseForwarder {
        @Override
        public CompletableFuture<Optional<List<LeaseResult>>> keepAlive(MemberInfo leader, List<Long> leases) {
            called.add(leader.id());
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Optional<List<LeaseResult>>> timeToLive(MemberInfo leader, TimeToLiveRequest request) {
            return new CompletableFuture<>();
        }
    }
}
