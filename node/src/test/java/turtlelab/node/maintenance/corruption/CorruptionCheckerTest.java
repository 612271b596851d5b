package turtlelab.node.maintenance.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.RaftRefusal;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.ManualNodeTime;
import turtlelab.node.state.Command;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.corruption.StateHashes;
import turtlelab.node.state.mvcc.Operation;

/** Tests the checker on one of three members; the other two respond with fake hashes. */
class CorruptionCheckerTest {
    private static final MemberId ONE = new MemberId(1);
    private static final MemberId TWO = new MemberId(2);
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final FakeReplica replica = new FakeReplica();
    private final ManualNodeTime time = new ManualNodeTime();
    private final Map<MemberId, UnaryOperator<StateHashes>> others = new HashMap<>();
    private int questions;
    private final StateHashClient peers = (member, request, _) -> {
        questions++;
        var told = others.get(member.id());
        return told == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : replica.maintenance().stateHashes(request).thenApply(own -> own.map(told));
    };
    private final CorruptionChecker watch = new CorruptionChecker(replica, peers, INTERVAL, time);

    @BeforeEach
    void threeMembersWithAKey() {
        join(ONE, "http://h:1");
        join(TWO, "http://h:2");
        write();
        others.put(ONE, UnaryOperator.identity());
        others.put(TWO, UnaryOperator.identity());
    }

    private void join(MemberId id, String url) {
        var _ = replica.change(new MembershipChange.AddVoter(id, List.of(url)));
        var _ = replica.execute(new Command.PublishMember(id, "n" + id, List.of(url)));
    }

    private void write() {
        var key = Bytes.utf8("k");
        var put = new Operation.Put(key, key, 0, false, false, false);
        var _ = replica.execute(new Command.Write(put));
    }

    private static StateHashes damaged(StateHashes intact) {
        return new StateHashes(intact.checkpoint() + 1, intact.versions());
    }

    private void pollAfterInterval() {
        time.advance(INTERVAL.plusSeconds(1));
        watch.poll();
    }

    private static RaisedAlarm corrupt(MemberId member) {
        return new RaisedAlarm(member, Alarm.CORRUPT);
    }

    @Test
    void equalDataRaiseNoAlarmAndAreNotComparedAgainUntilSomethingIsWritten() {
        pollAfterInterval();
        assertThat(questions).isEqualTo(2);
        pollAfterInterval();
        assertThat(questions).isEqualTo(2);
        write();
        pollAfterInterval();
        assertThat(questions).isEqualTo(4);
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void noMemberIsQueriedBeforeTheIntervalElapses() {
        watch.poll();
        assertThat(questions).isZero();
    }

    @Test
    void aFollowerLeavesItToTheLeader() {
        replica.follow(ONE);
        pollAfterInterval();
        assertThat(questions).isZero();
    }

    @Test
    void aMemberThatDiffersGetsTheAlarm() {
        others.put(TWO, CorruptionCheckerTest::damaged);
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isFalse();
    }

    @Test
    void aDifferenceThatIsSeenOnlyOnceIsIgnored() {
        others.put(TWO, intact -> {
            others.put(TWO, UnaryOperator.identity());
            return damaged(intact);
        });
        pollAfterInterval();
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void aDifferenceThatCouldNotBeConfirmedIsLookedAtAgainSoon() {
        others.put(TWO, intact -> {
            others.remove(TWO);
            return damaged(intact);
        });
        pollAfterInterval();
        assertThat(replica.state().alarms()).isEmpty();

        others.put(TWO, CorruptionCheckerTest::damaged);
        time.advance(Duration.ofSeconds(2));
        watch.poll();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void aMemberThatMissedAComparisonIsComparedWhenItIsBackThoughNothingIsWritten() {
        others.remove(TWO);
        pollAfterInterval();

        others.put(TWO, CorruptionCheckerTest::damaged);
        replica.setFollowerActive(TWO, true);
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void aMissedComparisonIsRepeatedOnceAndNotWhileTheMemberIsAway() {
        others.remove(TWO);
        replica.setFollowerActive(ONE, true);
        replica.setFollowerActive(TWO, false);
        pollAfterInterval();
        pollAfterInterval();
        assertThat(questions).isEqualTo(2);

        others.put(TWO, UnaryOperator.identity());
        replica.setFollowerActive(TWO, true);
        pollAfterInterval();
        pollAfterInterval();
        assertThat(questions).isEqualTo(4);
    }

    @Test
    void anAlarmThatTheClusterDidNotTakeIsRaisedAgainSoon() {
        others.put(TWO, intact -> {
            if (questions == 4) { // The last response of the second round.
                replica.refuse(RaftRefusal.NO_LEADER);
            }
            return damaged(intact);
        });
        pollAfterInterval();
        assertThat(replica.state().alarms()).isEmpty();

        replica.becomeLeader();
        time.advance(Duration.ofSeconds(2));
        watch.poll();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void withoutAMajorityTheAlarmNamesNoMemberUntilOneIsIdentified() {
        others.put(ONE, CorruptionCheckerTest::damaged);
        others.remove(TWO);
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(MemberId.NONE));
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isFalse();

        others.put(TWO, UnaryOperator.identity());
        write();
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(ONE));
    }

    @Test
    void aCorruptLeaderServesNoClients() {
        others.put(ONE, CorruptionCheckerTest::damaged);
        others.put(TWO, CorruptionCheckerTest::damaged);
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isTrue();
    }

    @Test
    void removingAMemberDisarmsItsAlarm() {
        others.put(TWO, CorruptionCheckerTest::damaged);
        pollAfterInterval();
        var _ = replica.change(new MembershipChange.Remove(TWO));
        watch.poll();
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void anAlarmAboutAnUnknownMemberStays() {
        var _ = replica.execute(new Command.RaiseAlarm(corrupt(new MemberId(5))));
        watch.poll();
        assertThat(replica.state().alarms()).containsExactly(corrupt(new MemberId(5)));
    }

    @Test
    void clientsOfARestartedMemberWaitUntilItWasCompared() {
        replica.follow(ONE);
        replica.maintenance().corruptionGate().markUnverified();
        var started = new CorruptionChecker(replica, peers, INTERVAL, time);
        assertThat(replica.maintenance().corruptionGate().settled()).isNotDone();
        started.checkAtStartup();
        assertThat(replica.maintenance().corruptionGate().settled()).isDone();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isFalse();
    }

    @Test
    void aRestartedMemberThatDiffersServesNoClientsAndRaisesTheAlarm() {
        replica.follow(ONE);
        replica.maintenance().corruptionGate().markUnverified();
        others.put(ONE, CorruptionCheckerTest::damaged);
        others.put(TWO, CorruptionCheckerTest::damaged);
        new CorruptionChecker(replica, peers, INTERVAL, time).checkAtStartup();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isTrue();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));
    }

    @Test
    void aRestartedMemberKnowsItsAlarmWithoutAskingAnybody() {
        var _ = replica.execute(new Command.RaiseAlarm(corrupt(FakeReplica.SELF)));
        replica.loseLeader();
        replica.maintenance().corruptionGate().markUnverified();
        new CorruptionChecker(replica, peers, INTERVAL, time).checkAtStartup();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isTrue();
    }

    @Test
    void aMemberThatFindsNobodyServesAndIsComparedAsSoonAsThereIsALeader() {
        replica.refuse(RaftRefusal.NO_LEADER);
        replica.maintenance().corruptionGate().markUnverified();
        others.put(ONE, CorruptionCheckerTest::damaged);
        others.put(TWO, CorruptionCheckerTest::damaged);
        var started = new CorruptionChecker(replica, peers, INTERVAL, time);
        started.checkAtStartup();
        assertThat(replica.maintenance().corruptionGate().settled()).isDone();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isFalse();

        replica.becomeLeader();
        time.advance(Duration.ofSeconds(2));
        started.poll();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isTrue();
    }

    @Test
    void anAlarmDisarmedWithoutAFixIsRaisedAgain() {
        others.put(ONE, CorruptionCheckerTest::damaged);
        others.put(TWO, CorruptionCheckerTest::damaged);
        pollAfterInterval();
        var _ = replica.execute(new Command.DisarmAlarm(corrupt(FakeReplica.SELF)));
        pollAfterInterval();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));

        others.put(ONE, UnaryOperator.identity());
        others.put(TWO, UnaryOperator.identity());
        var _ = replica.execute(new Command.DisarmAlarm(corrupt(FakeReplica.SELF)));
        pollAfterInterval();
        assertThat(replica.maintenance().corruptionGate().isCorrupt()).isFalse();
    }
}
