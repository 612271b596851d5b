package turtlelab.classroom.view;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.action.ActionExecutor;
import turtlelab.classroom.action.ActionExecutor.Status;
import turtlelab.classroom.action.LabAction;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.LabEvent.RaftRole;
import turtlelab.classroom.journal.EventJournal;
import turtlelab.common.base.RecordingClock;

class LabActionExecutorTest {
    private static final String GUARD = "labctl: it takes the quorum. Say --force if you mean it.";

    private final EventJournal journal =
            new EventJournal(InstantSource.system(), new RecordingClock(), Duration.ZERO, _ -> {});
    private final List<String> ran = new ArrayList<>();
    private final LabActionExecutor executor = new LabActionExecutor(journal, name -> "http://" + name, this::run);

    private LabActionExecutor.RunResult run(List<String> args) {
        ran.add(String.join(" ", args));
        return args.contains("isolate") && !args.contains("--force")
                ? new LabActionExecutor.RunResult(2, GUARD + "\n")
                : new LabActionExecutor.RunResult(0, "done");
    }

    @BeforeEach
    void threeTurtlesOfWhichTheFirstLeads() {
        var names = List.of("t1", "t2", "t3");
        journal.publish(new LabEvent.Lab("turtled", "local", names));
        journal.publish(new LabEvent.Members(names.stream()
                .map(it -> new LabEvent.Member("a" + it, it, false, true))
                .toList()));
        for (var name : names) {
            var raftRole = name.equals("t1") ? RaftRole.LEADER : RaftRole.FOLLOWER;
            journal.publish(new LabEvent.Role(name, raftRole, 2, Optional.of("t1"), Optional.empty()));
            journal.publish(new LabEvent.Node(name, Health.HEALTHY, ""));
        }
    }

    private ActionExecutor.Forecast whatIf(LabAction.Type type, String... args) {
        return executor.preview(new LabAction(type, List.of(args)));
    }

    @Test
    void aPreviewRunsNothingAndShowsTheCommand() {
        var forecast = whatIf(LabAction.Type.KILL, "t1");

        assertThat(forecast.command()).isEqualTo("labctl kill t1");
        assertThat(forecast.safe()).isTrue();
        assertThat(forecast.sentence()).contains("Afterwards 2 are", "elect a new leader");
        assertThat(ran).isEmpty();
    }

    @Test
    void anActionThatLosesQuorumIsNotSafe() {
        journal.publish(new LabEvent.Node("t3", Health.STOPPED, ""));

        assertThat(whatIf(LabAction.Type.PAUSE, "t2").safe()).isFalse();
        assertThat(whatIf(LabAction.Type.CUT, "t1", "t2").safe()).isFalse();
        assertThat(whatIf(LabAction.Type.REMOVE, "t2").safe()).isFalse();
        assertThat(whatIf(LabAction.Type.REMOVE, "t3").safe()).isTrue();
        assertThat(whatIf(LabAction.Type.KILL, "t3").safe()).isTrue();
    }

    @Test
    void membersAreChangedAtTheLeaderAndByTheirIds() {
        assertThat(whatIf(LabAction.Type.LEAD, "t2").command())
                .isEqualTo("labctl ctl --endpoints http://t1 move-leader at2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SLOW             | t1   | fault add delay t1 200ms                   | every write would wait
            SLOW             | t2   | fault add delay t2 200ms                   | only its own clients would wait
            DROP_INBOUND     | t2   | fault add isolate t2 --one-way in          | receive nothing
            DROP_OUTBOUND    | t2   | fault add isolate t2 --one-way out         | reach no peer
            DISK_SLOW        | t2   | fault add disk-slow t2 500ms               | would take longer
            DISK_FULL        | t2   | fault add disk-full t2                     | would exit
            HEAL             | 3    | fault heal 3                               | catch up
            REPLACE          | t2   | replace t2                                 | without its old data
            ADD              | ''   | add                                        | quorum
            DELETE           | t2 k | ctl --endpoints http://t2 del k            | once a majority has it
            TIME_TIMEOUT     | t2   | time timeout t2                            | expires at once
            LESSON_RETRY     | 2    | lesson retry --step 2                      | with a new lab
            INCIDENT_HINT    | ''   | incident hint                              | costs
            INCIDENT_GIVE_UP | ''   | incident finish --give-up                  | scores 0
            """)
    void aButtonShowsItsCommandAndItsEffect(LabAction.Type type, String args, String command, String effect) {
        var forecast = args.isEmpty() ? whatIf(type) : whatIf(type, args.split(" ", -1));

        assertThat(forecast.command()).isEqualTo("labctl " + command);
        assertThat(forecast.sentence()).contains(effect);
    }

    @Test
    void aRemovedTurtleIsNotPromisedToComeBack() {
        journal.publish(new LabEvent.Members(List.of(new LabEvent.Member("at1", "t1", false, true))));

        assertThat(whatIf(LabAction.Type.START, "t2").sentence()).contains("not a member", "labctl replace t2");
        assertThat(whatIf(LabAction.Type.START, "t1").sentence()).contains("rejoins");
    }

    @Test
    void aResetWarnsOfWhatIsLostAndASolutionSaysWhatItDoes() {
        assertThat(whatIf(LabAction.Type.LESSON_RESET).safe()).isFalse();
        assertThat(whatIf(LabAction.Type.LESSON_RESET).sentence()).contains("step 1", "lost");
        assertThat(whatIf(LabAction.Type.LESSON_SOLVE).sentence()).contains("this step");
    }

    @Test
    void aGetThatFindsNothingSaysSo() throws InterruptedException {
        assertThat(message(0, "", LabAction.Type.GET, "t1", "k")).isEqualTo("There is no such key.");
        assertThat(message(0, "k\nv\n", LabAction.Type.GET, "t1", "k")).isEqualTo("k\nv");
    }

    @Test
    void anUnmetStepIsNotRepeatedBelowTheLesson() throws InterruptedException {
        var printed = "Your trainer says: Lunch\nfirst-cluster, step 1 of 4: alone. Not yet: …";

        assertThat(message(7, printed, LabAction.Type.LESSON_CHECK)).isEqualTo("This step is not done yet.");
        assertThat(message(7, printed, LabAction.Type.LESSON_NEXT)).endsWith("press Next again.");
        assertThat(message(2, "no lesson", LabAction.Type.LESSON_CHECK)).isEqualTo("no lesson");
    }

    private String message(int exitCode, String printed, LabAction.Type type, String... args)
            throws InterruptedException {
        return new LabActionExecutor(journal, name -> name, _ -> new LabActionExecutor.RunResult(exitCode, printed))
                .perform(new LabAction(type, List.of(args)), Optional.empty())
                .said();
    }

    @Test
    void aKeyIsNeverParsedAsAnOptionOrShellSyntax() {
        assertThat(whatIf(LabAction.Type.PUT, "t2", "--seat", "a; b").command())
                .isEqualTo("labctl ctl --endpoints http://t2 put -- --seat 'a; b'");
    }

    @Test
    void aNameThatIsNoNodeRunsNothing() throws InterruptedException {
        var outcome = executor.perform(new LabAction(LabAction.Type.ISOLATE, List.of("all")), Optional.empty());

        assertThat(outcome.said()).isEqualTo("the lab has no node all");
        assertThat(ran).isEmpty();
    }

    @Test
    void onlyConfirmingTheCurrentWarningForcesAFault() throws InterruptedException {
        var labAction = new LabAction(LabAction.Type.ISOLATE, List.of("t2"));

        assertThat(executor.perform(labAction, Optional.of("yes")))
                .isEqualTo(new ActionExecutor.Outcome("labctl fault add isolate t2", Status.REFUSED, GUARD));
        assertThat(ran).noneMatch(it -> it.contains("--force"));
        assertThat(executor.perform(labAction, Optional.of(GUARD)).ending()).isEqualTo(Status.DONE);
        assertThat(ran).endsWith("fault add isolate t2 --force");
    }

    @Test
    void aLabIsReplacedOnlyAfterItsWarningIsConfirmed() throws InterruptedException {
        var warning = "it may hold your keys: pass --replace";
        var guarded = new LabActionExecutor(
                journal,
                name -> name,
                args -> new LabActionExecutor.RunResult(args.contains("--replace") ? 0 : 2, warning));
        var start = new LabAction(LabAction.Type.LESSON_START_ETCD, List.of("quota"));

        assertThat(guarded.perform(start, Optional.empty()).ending()).isEqualTo(Status.REFUSED);
        assertThat(guarded.perform(start, Optional.of(warning)).command())
                .isEqualTo("labctl lesson start --engine etcd quota --replace");
    }

    @Test
    void aGroupIsPartitionedFromAllOthers() {
        var forecast = whatIf(LabAction.Type.PARTITION, "t1,t3");

        assertThat(forecast.command()).isEqualTo("labctl fault add partition t1,t3 / t2");
        assertThat(forecast.without()).containsExactly("t2");
        assertThat(whatIf(LabAction.Type.PARTITION, "t1,t2,t3").command()).isEmpty();
        assertThat(whatIf(LabAction.Type.PARTITION, "t1,all").command()).isEmpty();
    }

    @Test
    void anAnswerIsNeverParsedAsAnOption() {
        assertThat(whatIf(LabAction.Type.LESSON_ANSWER, "--seat=1").command()).startsWith("labctl lesson answer -- ");
    }

    @ParameterizedTest
    @CsvSource({"1, '1 begins,1 ends,2 begins,2 ends'", "0, '1 begins,2 begins,2 ends,1 ends'"})
    void aRunButtonWaitsForTheOneBeforeItUnlessTimeIsPaused(double rate, String order) {
        journal.publish(new LabEvent.Clock(rate, true, ""));
        var seen = new CopyOnWriteArrayList<String>();
        var firstMayEnd = new CompletableFuture<Void>();
        var buttons = new LabActionExecutor(journal, name -> name, args -> {
            seen.add(args.getLast() + " begins");
            if (args.getLast().equals("1")) {
                firstMayEnd.join();
            }
            seen.add(args.getLast() + " ends");
            return new LabActionExecutor.RunResult(0, "");
        });

        press(buttons, "1");
        eventually("the first command runs", () -> !seen.isEmpty());
        var second = press(buttons, "2");
        eventually(
                "the second one waits or has ended",
                () -> !second.isAlive() || second.getState() == Thread.State.WAITING);
        firstMayEnd.complete(null);

        eventually("both have ended", () -> seen.size() == 4);
        assertThat(String.join(",", seen)).isEqualTo(order);
    }

    private static Thread press(LabActionExecutor buttons, String number) {
        var click = new LabAction(LabAction.Type.LESSON_RUN, List.of(number));
        return Thread.ofPlatform()
                .name("run-button")
                .start(new FutureTask<>(() -> buttons.perform(click, Optional.empty())));
    }

    @Test
    void theOutputOfALessonsCommandDoesNotRepeatIt() throws InterruptedException {
        assertThat(message(0, "$ etcdctl put a b\nOK\n", LabAction.Type.LESSON_RUN, "1"))
                .isEqualTo("OK");
    }
}
