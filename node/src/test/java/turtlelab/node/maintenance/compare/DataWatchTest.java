package turtlelab.node.maintenance.compare;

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
import turtlelab.node.consensus.Refusal;
import turtlelab.node.replica.FakeReplica;
import turtlelab.node.replica.HandTime;
import turtlelab.node.state.Command;
import turtlelab.node.state.alarm.Alarm;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.kv.Operation;
import turtlelab.node.state.sum.Sums;

/**
 * Tests the checker on one of three members; the other two respond with fake hashes.
 */
class DataWatchTest {
    private static final MemberId ONE = new MemberId(1);
    private static final MemberId TWO = new MemberId(2);
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final FakeReplica replica = new FakeReplica();
    private final HandTime time = new HandTime();
    private final Map<MemberId, UnaryOperator<Sums>> others = new HashMap<>();
    private int questions;
    private final PeerSums peers =
            (member, question, _) -> {
                questions++;
                var told = others.get(member.id());
                return told == null
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : replica.upkeep().sums(question).thenApply(own -> own.map(told));
            };
    private final DataWatch watch = new DataWatch(replica, peers, PAUSE, time);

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

    private static Sums damaged(Sums sound) {
        return new Sums(sound.cut() + 1, sound.versions());
    }

    private void lookAfterThePause() {
        time.pass(PAUSE.plusSeconds(1));
        watch.look();
    }

    private static RaisedAlarm corrupt(MemberId member) {
        return new RaisedAlarm(member, Alarm.CORRUPT);
    }

    @Test
    void equalDataRaiseNoAlarmAndAreNotComparedAgainUntilSomethingIsWritten() {
        lookAfterThePause();
        assertThat(questions).isEqualTo(2);
        lookAfterThePause();
        assertThat(questions).isEqualTo(2);
        write();
        lookAfterThePause();
        assertThat(questions).isEqualTo(4);
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void nobodyIsAskedBeforeThePauseIsOver() {
        watch.look();
        assertThat(questions).isZero();
    }

    @Test
    void aFollowerLeavesItToTheLeader() {
        replica.follow(ONE);
        lookAfterThePause();
        assertThat(questions).isZero();
    }

    @Test
    void whoeverDiffersFromTheOthersHasTheAlarm() {
        others.put(TWO, DataWatchTest::damaged);
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
        assertThat(replica.upkeep().soundness().isWrong()).isFalse();
    }

    @Test
    void aDifferenceThatIsSeenOnlyOnceIsNone() {
        others.put(
                TWO,
                sound -> {
                    others.put(TWO, UnaryOperator.identity());
                    return damaged(sound);
                });
        lookAfterThePause();
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void aDifferenceThatCouldNotBeConfirmedIsLookedAtAgainSoon() {
        others.put(
                TWO,
                sound -> {
                    others.remove(TWO);
                    return damaged(sound);
                });
        lookAfterThePause();
        assertThat(replica.state().alarms()).isEmpty();

        others.put(TWO, DataWatchTest::damaged);
        time.pass(Duration.ofSeconds(2));
        watch.look();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void aMemberThatMissedAComparisonIsComparedWhenItIsBackThoughNothingIsWritten() {
        others.remove(TWO);
        lookAfterThePause();

        others.put(TWO, DataWatchTest::damaged);
        replica.hear(TWO, true);
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void aMissedComparisonIsRepeatedOnceAndNotWhileTheMemberIsAway() {
        others.remove(TWO);
        replica.hear(ONE, true);
        replica.hear(TWO, false);
        lookAfterThePause();
        lookAfterThePause();
        assertThat(questions).isEqualTo(2);

        others.put(TWO, UnaryOperator.identity());
        replica.hear(TWO, true);
        lookAfterThePause();
        lookAfterThePause();
        assertThat(questions).isEqualTo(4);
    }

    @Test
    void anAlarmThatTheClusterDidNotTakeIsRaisedAgainSoon() {
        others.put(
                TWO,
                sound -> {
                    if (questions == 4) { // The last response of the second round.
                        replica.refuse(Refusal.NO_LEADER);
                    }
                    return damaged(sound);
                });
        lookAfterThePause();
        assertThat(replica.state().alarms()).isEmpty();

        replica.findLeader();
        time.pass(Duration.ofSeconds(2));
        watch.look();
        assertThat(replica.state().alarms()).containsExactly(corrupt(TWO));
    }

    @Test
    void withoutAMajorityTheAlarmNamesNobodyAndOnceItIsKnownWhoOnlyHim() {
        others.put(ONE, DataWatchTest::damaged);
        others.remove(TWO);
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(MemberId.NONE));
        assertThat(replica.upkeep().soundness().isWrong()).isFalse();

        others.put(TWO, UnaryOperator.identity());
        write();
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(ONE));
    }

    @Test
    void aLeaderThatIsWrongItselfServesNobody() {
        others.put(ONE, DataWatchTest::damaged);
        others.put(TWO, DataWatchTest::damaged);
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));
        assertThat(replica.upkeep().soundness().isWrong()).isTrue();
    }

    @Test
    void theAlarmGoesWithItsMember() {
        others.put(TWO, DataWatchTest::damaged);
        lookAfterThePause();
        var _ = replica.change(new MembershipChange.Remove(TWO));
        watch.look();
        assertThat(replica.state().alarms()).isEmpty();
    }

    @Test
    void anAlarmThatSomebodyRaisedAboutAStrangerStays() {
        var _ = replica.execute(new Command.RaiseAlarm(corrupt(new MemberId(5))));
        watch.look();
        assertThat(replica.state().alarms()).containsExactly(corrupt(new MemberId(5)));
    }

    @Test
    void clientsOfARestartedMemberWaitUntilItWasCompared() {
        replica.follow(ONE);
        replica.upkeep().soundness().doubt();
        var started = new DataWatch(replica, peers, PAUSE, time);
        assertThat(replica.upkeep().soundness().settled()).isNotDone();
        started.begin();
        assertThat(replica.upkeep().soundness().settled()).isDone();
        assertThat(replica.upkeep().soundness().isWrong()).isFalse();
    }

    @Test
    void aRestartedMemberThatDiffersServesNobodyAndTellsTheCluster() {
        replica.follow(ONE);
        replica.upkeep().soundness().doubt();
        others.put(ONE, DataWatchTest::damaged);
        others.put(TWO, DataWatchTest::damaged);
        new DataWatch(replica, peers, PAUSE, time).begin();
        assertThat(replica.upkeep().soundness().isWrong()).isTrue();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));
    }

    @Test
    void aRestartedMemberKnowsItsAlarmWithoutAskingAnybody() {
        var _ = replica.execute(new Command.RaiseAlarm(corrupt(FakeReplica.SELF)));
        replica.loseLeader();
        replica.upkeep().soundness().doubt();
        new DataWatch(replica, peers, PAUSE, time).begin();
        assertThat(replica.upkeep().soundness().isWrong()).isTrue();
    }

    @Test
    void aMemberThatFindsNobodyServesAndIsComparedAsSoonAsThereIsALeader() {
        replica.refuse(Refusal.NO_LEADER);
        replica.upkeep().soundness().doubt();
        others.put(ONE, DataWatchTest::damaged);
        others.put(TWO, DataWatchTest::damaged);
        var started = new DataWatch(replica, peers, PAUSE, time);
        started.begin();
        assertThat(replica.upkeep().soundness().settled()).isDone();
        assertThat(replica.upkeep().soundness().isWrong()).isFalse();

        replica.findLeader();
        time.pass(Duration.ofSeconds(2));
        started.look();
        assertThat(replica.upkeep().soundness().isWrong()).isTrue();
    }

    @Test
    void whoDisarmsTheAlarmWithoutACureHasItAgain() {
        others.put(ONE, DataWatchTest::damaged);
        others.put(TWO, DataWatchTest::damaged);
        lookAfterThePause();
        var _ = replica.execute(new Command.DisarmAlarm(corrupt(FakeReplica.SELF)));
        lookAfterThePause();
        assertThat(replica.state().alarms()).containsExactly(corrupt(FakeReplica.SELF));

        others.put(ONE, UnaryOperator.identity());
        others.put(TWO, UnaryOperator.identity());
        var _ = replica.execute(new Command.DisarmAlarm(corrupt(FakeReplica.SELF)));
        lookAfterThePause();
        assertThat(replica.upkeep().soundness().isWrong()).isFalse();
    }
}
