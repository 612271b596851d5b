package turtlelab.classroom.slowmotion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.fixture.PausedLabFixture;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labclock.RaftStatusReport.RaftRole;
import turtlelab.common.labcontrol.ChallengeData;
import turtlelab.common.labcontrol.CrashDetection;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.common.labcontrol.SafetyRule;
import turtlelab.drivers.api.DriverCapability;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.ExerciseOptions;
import turtlelab.labctl.lab.RelayMode;

/** Tests of the steps in a paused lab: what they do to its messages and timers, and what they report. */
class TimeControllerTest extends PausedLabFixture {
    private static final MessageSelector ANY = MessageSelector.of(Optional.empty());

    private static MessageSelector to(String node) {
        return new MessageSelector(Optional.empty(), List.of(), List.of(node), List.of());
    }

    @Test
    void aDeliveryReportsWhatItHasChangedAndLeavesTheOtherMessagesHeld() throws Exception {
        propose("color");

        assertThat(time.deliverHeld(Optional.empty()))
                .containsExactly(
                        "Message 1 (append from turtle1 to turtle2) was delivered.",
                        "turtle2 has written 2 and committed 1.");
        assertThat(time.held()).extracting(MessageEvent::kind).containsExactly("append", "append-accepted");
    }

    @ParameterizedTest
    @CsvSource({"OLDEST, 2, 1", "ALL, 2, 1", "UNTIL_IDLE, 0, 2"})
    void onlyADeliveryUntilIdleTakesTheResponsesToo(MessageSelector.Scope scope, int left, long commit)
            throws Exception {
        propose("color");

        time.deliver(ANY, scope);

        assertThat(time.held()).hasSize(left);
        assertThat(time.nodes().get("turtle1").log().commit()).isEqualTo(commit);
    }

    @Test
    void aRefusalIsExplainedBeforeTheChangesOfRoleAndVote() throws Exception {
        send(3, 1, "vote", () -> {
            turtle(1).refuse("turtle3", "vote", "refuses it: its own log is newer");
            turtle(1).become(RaftRole.FOLLOWER, 3, "", "");
        });
        send(3, 2, "vote", () -> turtle(2).become(RaftRole.FOLLOWER, 3, "", "turtle3"));

        assertThat(time.deliver(ANY, MessageSelector.Scope.ALL))
                .containsExactly(
                        "Message 1 (vote from turtle3 to turtle1) was delivered.",
                        "turtle1 refuses it: its own log is newer.",
                        "Message 2 (vote from turtle3 to turtle2) was delivered.",
                        "turtle1 knows no leader in term 3.",
                        "turtle2 knows no leader in term 3.",
                        "turtle2 votes for turtle3 in term 3.");
    }

    @Test
    void aDroppedMessageChangesNoNode() throws Exception {
        propose("color");

        assertThat(time.drop(to("turtle3"), MessageSelector.Scope.ALL))
                .containsExactly("Message 2 (append from turtle1 to turtle3) was dropped.");
        assertThat(turtle(3).log).hasSize(1);
    }

    @Test
    void aMessageThatIsNotHeldIsRefusedWithAdvice() {
        assertFails(() -> time.deliverHeld(Optional.empty()), "no message is held", "labctl time next");
        assertFails(() -> time.deliverHeld(Optional.of(7L)), "no message 7 is held");
        assertFails(() -> time.drop(to("turtle2"), MessageSelector.Scope.ALL), "no such message is held");
    }

    @Test
    void noTimerExpiresIfOneOfTheNodesHasNone() throws Exception {
        assertFails(() -> time.expireTimers(nodes(2, 1)), "turtle1 is a leader");
        assertThat(turtle(2).orders).isEmpty();

        assertThat(time.expireTimers(nodes(2)))
                .containsExactly("The election timer of turtle2 expired.", "turtle2 starts a pre-vote for term 3.");
    }

    @Test
    void theFollowersOfADeadLeaderStopWaitingForItWhenOneTimesOut() throws Exception {
        new ExerciseOptions(lab.folder()).enable(CrashDetection.TIMEOUT);
        kill(1);

        assertFails(() -> time.expireTimers(nodes(1)), "turtle1 does not respond");
        time.expireTimers(nodes(2));

        assertThat(turtle(3).orders).containsExactly(RaftStatusReport.ADVANCE_TIMER);
    }

    @Test
    void timeAdvancesToTheNextMessageOrChangeOfRole() throws Exception {
        relay.schedule(Duration.ofMillis(400), () -> send(1, 2, "heartbeat", () -> {}));
        relay.schedule(Duration.ofSeconds(1), () -> turtle(3).become(RaftRole.CANDIDATE, 3, "", "turtle3"));

        assertThat(time.next()).containsExactly("400 ms later: turtle1 sends heartbeat.");
        assertThat(time.next()).containsExactly("600 ms later: turtle3 is a candidate in term 3.");
        assertThat(time.next()).containsExactly("3000 ms later: nothing new has happened.");
    }

    @Test
    void slowedTimeStopsBeforeAnElectionTimerExpiresAndWhileAMessageTravels() throws Exception {
        time.set(ClockSpeed.TENTH);
        relay.schedule(Duration.ofMillis(200), () -> turtle(2).timerLeft = Duration.ofMillis(50));
        assertThat(time.next()).containsExactly("200 ms later: the election timer of turtle2 is about to expire.");

        send(2, 3, "vote", () -> {});
        assertThat(time.next()).containsExactly("Message 1 (vote from turtle2 to turtle3) is on its way.");
        assertFails(() -> time.deliverHeld(Optional.empty()), "only while time is paused");
    }

    @Test
    void theSpeedStaysWhileANodeCouldOutrunItsLeader() {
        turtle(3).followsLabClock = false;
        assertFails(() -> time.set(ClockSpeed.TENTH), "turtle3 does not follow the lab clock");
        turtle(2).names.put("a4", "stranger");
        assertFails(() -> time.set(ClockSpeed.TENTH), "stranger is not a node of this lab");
        lab.folder().save("relay.turtle1", RelayMode.NONE.name());
        assertFails(() -> time.set(ClockSpeed.TENTH), "turtle1 is not behind the relay");

        assertThat(lab.faultDaemon().pace()).isEqualTo(ClockSpeed.HAND);
    }

    @Test
    void aLabWithoutSlowMotionSaysWhatItLacks() {
        lab.faultDaemon().setRelayMode(RelayMode.NONE);
        assertFails(() -> time.set(ClockSpeed.TENTH), "needs the relay");
        driver.capabilities.remove(DriverCapability.RELAY);
        assertFails(() -> time.expireTimers(nodes(2)), "--driver local");
        var etcd = new TimeController(lab.withSpec(lab.spec().withEngine(Engine.ETCD)));
        assertFails(() -> etcd.set(ClockSpeed.HAND), "Only turtled");
    }

    @Test
    void aFaultDaemonThatIsGoneIsNamed() throws Exception {
        Files.delete(new LabSocket(lab.faultDaemon().path()).file());

        assertFails(time::next, "fault daemon", "does not respond", "`labctl up`");
    }

    @Test
    void theFirstElectionIsLeftToTheChosenNodeAndThenTimeRuns() throws Exception {
        time.electFirst("turtle2", Duration.ofSeconds(2));

        assertThat(turtle(2).orders).hasSize(2).containsOnly(RaftStatusReport.EXPIRE_TIMER);
        assertThat(turtle(3).orders).isEmpty();
        assertThat(lab.faultDaemon().pace()).isEqualTo(ClockSpeed.FULL);
    }

    @Test
    void eachMessageOfAStepIsAMoveWithTheStateBeforeIt() throws Exception {
        var log = new MoveLog(lab.folder().moves());
        log.enable();
        propose("color");

        time.deliver(ANY, MessageSelector.Scope.ALL);
        time.set(ClockSpeed.TENTH);

        assertThat(log.read())
                .extracting(
                        Move::describe,
                        Move::continues,
                        it -> it.before().get("turtle2").log())
                .containsExactly(
                        tuple(
                                "deliver AppendEntries from turtle1 to turtle2",
                                false,
                                "ends its log at index 1, term 2"),
                        tuple("deliver AppendEntries from turtle1 to turtle3", true, "ends its log at index 2, term 2"),
                        tuple("resume time", false, "ends its log at index 2, term 2"));
    }

    @Test
    void aRuleThatIsOffIsTurnedOffAgainAtTheNodesThatRun() {
        var rules = new RuleSwitch(lab);
        rules.turnOff(SafetyRule.READ_INDEX);
        kill(3);

        rules.restore();

        var order = ChallengeData.RULE_OFF + SafetyRule.READ_INDEX;
        assertThat(turtle(2).orders).containsExactly(order, order);
        assertThat(turtle(3).orders).containsExactly(order);
    }
}
