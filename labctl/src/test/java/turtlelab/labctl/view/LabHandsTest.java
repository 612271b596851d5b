package turtlelab.labctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.classroom.event.Event.Office;
import turtlelab.classroom.hand.Deed;
import turtlelab.classroom.hand.Deed.Verb;
import turtlelab.classroom.hand.Hands;
import turtlelab.classroom.hand.Hands.Ending;
import turtlelab.classroom.journal.Journal;
import turtlelab.join.base.HandClock;

class LabHandsTest {
    private static final String GUARD = "labctl: it takes the quorum. Say --force if you mean it.";

    private final Journal journal =
            new Journal(InstantSource.system(), new HandClock(), Duration.ZERO, _ -> {});
    private final List<String> ran = new ArrayList<>();
    private final LabHands hands = new LabHands(journal, name -> "http://" + name, this::run);

    private LabHands.Ran run(List<String> words) {
        ran.add(String.join(" ", words));
        return words.contains("isolate") && !words.contains("--force")
                ? new LabHands.Ran(2, GUARD + "\n")
                : new LabHands.Ran(0, "done");
    }

    @BeforeEach
    void threeTurtlesOfWhichTheFirstLeads() {
        var names = List.of("t1", "t2", "t3");
        journal.tell(new Event.Lab("turtled", "local", names));
        journal.tell(
                new Event.Members(
                        names.stream()
                                .map(it -> new Event.Member("a" + it, it, false, true))
                                .toList()));
        for (var name : names) {
            var office = name.equals("t1") ? Office.LEADER : Office.FOLLOWER;
            journal.tell(new Event.Role(name, office, 2, Optional.of("t1"), Optional.empty()));
            journal.tell(new Event.Node(name, Condition.HEALTHY, ""));
        }
    }

    private Hands.Forecast whatIf(Verb verb, String... words) {
        return hands.whatIf(new Deed(verb, List.of(words)));
    }

    @Test
    void aForecastRunsNothingAndShowsTheCommand() {
        var forecast = whatIf(Verb.KILL, "t1");

        assertThat(forecast.command()).isEqualTo("labctl kill t1");
        assertThat(forecast.safe()).isTrue();
        assertThat(forecast.sentence()).contains("Afterwards 2 are", "elect a new leader");
        assertThat(ran).isEmpty();
    }

    @Test
    void whatTakesTheQuorumIsNotSafe() {
        journal.tell(new Event.Node("t3", Condition.STOPPED, ""));

        assertThat(whatIf(Verb.PAUSE, "t2").safe()).isFalse();
        assertThat(whatIf(Verb.CUT, "t1", "t2").safe()).isFalse();
        assertThat(whatIf(Verb.REMOVE, "t2").safe()).isFalse();
        assertThat(whatIf(Verb.REMOVE, "t3").safe()).isTrue();
        assertThat(whatIf(Verb.KILL, "t3").safe()).isTrue();
    }

    @Test
    void membersAreChangedAtTheLeaderAndByTheirIds() {
        assertThat(whatIf(Verb.LEAD, "t2").command())
                .isEqualTo("labctl ctl --endpoints http://t1 move-leader at2");
    }

    @Test
    void aRemovedTurtleIsNotPromisedToComeBack() {
        journal.tell(new Event.Members(List.of(new Event.Member("at1", "t1", false, true))));

        assertThat(whatIf(Verb.START, "t2").sentence()).contains("not a member", "labctl replace t2");
        assertThat(whatIf(Verb.START, "t1").sentence()).contains("rejoins");
    }

    @Test
    void aResetWarnsOfWhatIsLostAndASolutionSaysWhatItDoes() {
        assertThat(whatIf(Verb.LESSON_RESET).safe()).isFalse();
        assertThat(whatIf(Verb.LESSON_RESET).sentence()).contains("step 1", "lost");
        assertThat(whatIf(Verb.LESSON_SOLVE).sentence()).contains("this step");
    }

    @Test
    void aGetThatFindsNothingSaysSo() throws InterruptedException {
        assertThat(told(0, "", Verb.GET, "t1", "k")).isEqualTo("There is no such key.");
        assertThat(told(0, "k\nv\n", Verb.GET, "t1", "k")).isEqualTo("k\nv");
    }

    @Test
    void anUnmetStepIsNotToldAgainBelowTheLesson() throws InterruptedException {
        var printed = "Your teacher says: Lunch\nfirst-cluster, step 1 of 4: alone. Not yet: …";

        assertThat(told(7, printed, Verb.LESSON_CHECK)).isEqualTo("This step is not done yet.");
        assertThat(told(7, printed, Verb.LESSON_NEXT)).endsWith("press Next again.");
        assertThat(told(2, "no lesson", Verb.LESSON_CHECK)).isEqualTo("no lesson");
    }

    private String told(int exitCode, String printed, Verb verb, String... words)
            throws InterruptedException {
        return new LabHands(journal, name -> name, _ -> new LabHands.Ran(exitCode, printed))
                .perform(new Deed(verb, List.of(words)), Optional.empty())
                .said();
    }

    @Test
    void aKeyIsNeverTakenForAnOptionNorForWordsOfAShell() {
        assertThat(whatIf(Verb.PUT, "t2", "--seat", "a; b").command())
                .isEqualTo("labctl ctl --endpoints http://t2 put -- --seat 'a; b'");
    }

    @Test
    void aNameThatIsNoNodeRunsNothing() throws InterruptedException {
        var outcome = hands.perform(new Deed(Verb.ISOLATE, List.of("all")), Optional.empty());

        assertThat(outcome.said()).isEqualTo("the lab has no node all");
        assertThat(ran).isEmpty();
    }

    @Test
    void onlyTheGuardsOwnSentenceForcesAFault() throws InterruptedException {
        var deed = new Deed(Verb.ISOLATE, List.of("t2"));

        assertThat(hands.perform(deed, Optional.of("yes")))
                .isEqualTo(new Hands.Outcome("labctl fault add isolate t2", Ending.REFUSED, GUARD));
        assertThat(ran).noneMatch(it -> it.contains("--force"));
        assertThat(hands.perform(deed, Optional.of(GUARD)).ending()).isEqualTo(Ending.DONE);
        assertThat(ran).endsWith("fault add isolate t2 --force");
    }
}
