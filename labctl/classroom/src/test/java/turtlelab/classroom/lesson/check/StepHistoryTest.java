package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.format.LessonFixtures;

class StepHistoryTest {
    private static final ObservedLab HEALTHY = scene("turtle1", 2, "CURRENT CURRENT CURRENT");
    private static final ObservedLab CUT =
            scene("turtle2", 5, "LOST CURRENT BEHIND", "isolate turtle1");
    private static final ObservedLab DOWN = scene("", 5, "LOST STOPPED PAUSED");

    @Test
    void nowAsksTheLastMomentOnlyAndOnceAny() {
        var history = history(seen(HEALTHY), seen(CUT), seen(HEALTHY));
        assertThat(meets(history, "now: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(history, "once: { fault: isolate turtle1 }")).isTrue();
        assertThat(meets(history, "never: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(history, "never: { leader: none }")).isTrue();
    }

    @Test
    void allClausesOfAConditionHoldAtOneMoment() {
        var history = history(ran(HEALTHY, 0, "ctl put a 1"), ran(CUT, 1, "ctl put a 2"));
        assertThat(meets(history, "once: { write: not ok, while: isolate turtle1 }")).isTrue();
        assertThat(meets(history, "once: { write: ok, while: isolate turtle1 }")).isFalse();
    }

    @Test
    void laterLooksBehindWhatMetTheConditionBeforeIt() {
        String[] order = {"once: { leader: none }", "later: { healthy: 3 }"};
        assertThat(unmet(history(seen(HEALTHY), seen(DOWN)), order)).containsExactly("no 1");
        assertThat(unmet(history(seen(HEALTHY)), order)).containsExactly("no 0", "no 1");
        assertThat(unmet(history(seen(DOWN), seen(HEALTHY)), order)).isEmpty();
    }

    @Test
    void eachClusterKeywordDistinguishesTwoStates() {
        for (var words :
                List.of(
                        "leader: not turtle1",
                        "leader: other",
                        "term: higher",
                        "term: higher by 3",
                        "term: at least 5",
                        "healthy: 2",
                        "healthy: at most 2",
                        "healthy: not 3",
                        "faults: 1",
                        "fault: not none",
                        "node: turtle1, is: not healthy")) {
            assertThat(meets(history(seen(HEALTHY), seen(CUT)), now(words))).as(words).isTrue();
            assertThat(meets(history(seen(HEALTHY), seen(HEALTHY)), now(words)))
                    .as(words)
                    .isFalse();
        }
        assertThat(meets(history(seen(HEALTHY), seen(CUT)), now("term: higher by 4"))).isFalse();
        assertThat(meets(history(seen(HEALTHY)), now("logs: equal, term: same, leader: same")))
                .isTrue();
        assertThat(meets(history(seen(CUT)), now("logs: equal"))).isFalse();
    }

    @Test
    void whereNobodyLeadsNoOtherLeadsAndNoKeyIsKnownToBeGone() {
        var history = history(seen(HEALTHY), seen(DOWN));
        assertThat(meets(history, now("leader: not turtle1"))).isFalse();
        assertThat(meets(history, now("key: lock, value: none"))).isFalse();
        assertThat(meets(history, now("leader: none, running: 1"))).isTrue();
        assertThat(meets(history(seen(HEALTHY)), now("key: lock, value: none"))).isTrue();
    }

    @Test
    void membersAreCountedByTheirVotesAndKnownAsNewByTheirIds() {
        var history = history(seen(ObservedLab.NOTHING), seen(HEALTHY));
        assertThat(meets(history, now("members: 2, voters: 1, learners: 1"))).isTrue();
        assertThat(meets(history, now("node: turtle2, is: learner"))).isTrue();
        assertThat(meets(history, now("node: turtle3, is: member"))).isFalse();
        assertThat(meets(history, now("node: turtle1, is: new"))).isTrue();
        assertThat(meets(history(seen(HEALTHY), seen(CUT)), now("node: turtle1, is: new")))
                .isFalse();
    }

    @Test
    void aWriteThatWasNotMeasuredIsNotQuick() {
        assertThat(meets(history(seen(HEALTHY)), now("write-ms: at most 400"))).isFalse();
    }

    @Test
    void aMistypedWriteIsNoFailedWrite() {
        var command =
                new RecordedCommand(
                        List.of("ctl", "put"), 128, "Error: put command needs 1 argument", "");
        assertThat(
                        meets(
                                history(new LessonObservation(0, command, HEALTHY)),
                                "once: { write: not ok }"))
                .isFalse();
    }

    @Test
    void aReadIsKnownByItsKeyItsAnswerItsNodeAndItsConsistency() {
        var words = List.of("ctl", "get", "a", "--consistency=s");
        var history =
                history(
                        new LessonObservation(
                                0, new RecordedCommand(words, 0, "a\nhello\n", "turtle1"), CUT));
        var read = "once: { read: a, answer: hello, serializable: true, at: turtle1 }";
        assertThat(meets(history, read)).isTrue();
        for (var other : List.of("read: b", "read: a, answer: hell", "read: a, at: leader")) {
            assertThat(meets(history, "once: { " + other + " }")).as(other).isFalse();
        }
    }

    @Test
    void outputMatchesAcrossLineBreaks() {
        var command =
                new RecordedCommand(List.of("check", "--sin=x"), 7, "Verdict:\n  broken.", "");
        var words = "once: { ran: check --sin x, exit: 7, said: 'Verdict: broken' }";
        assertThat(meets(history(new LessonObservation(0, command, HEALTHY)), words)).isTrue();
    }

    @Test
    void placeholdersExpandToLabStateAndCapturedOutput() {
        var history =
                List.of(output("* line 1, * line 2,"), output("* line 3, x\n* line 4, * line 5,"));
        var placeholders =
                new LessonPlaceholders(CUT, Map.of())
                        .with(
                                Map.of("liar", new CapturePattern("check", "line ... line {},")),
                                history);
        assertThat(
                        placeholders.expand(
                                "{leader} {turtle1.id} {follower.name} {behind} {liar} {turtle9}"))
                .isEqualTo("c2 a1 turtle3 turtle1, turtle3 4 TURTLE9");
        assertThat(placeholders.canExpand("{turtle9}")).isFalse();
    }

    private static LessonObservation output(String text) {
        return new LessonObservation(
                0, new RecordedCommand(List.of("check"), 0, text, ""), HEALTHY);
    }

    private static String now(String words) {
        return "now: { " + words + " }";
    }

    private static boolean meets(StepHistory history, String condition) {
        return unmet(history, condition).isEmpty();
    }

    private static List<String> unmet(StepHistory history, String... conditions) {
        var check =
                IntStream.range(0, conditions.length)
                        .mapToObj(i -> "{ %s, else: no %d }".formatted(conditions[i], i))
                        .collect(Collectors.joining(", "));
        return history.unmet(
                LessonFixtures.with(LessonFixtures.CONDITION, check).parse().step(1).check());
    }

    private static StepHistory history(LessonObservation... moments) {
        return new StepHistory(List.of(moments), new LessonPlaceholders(HEALTHY, Map.of()));
    }

    private static LessonObservation seen(ObservedLab observedLab) {
        return LessonObservation.of(0, observedLab);
    }

    private static LessonObservation ran(ObservedLab observedLab, int exit, String words) {
        return new LessonObservation(
                0, new RecordedCommand(List.of(words.split(" ", -1)), exit, "", ""), observedLab);
    }

    private static ObservedLab scene(String leader, long term, String states, String... faults) {
        var nodes = new ArrayList<ObservedLab.Node>();
        for (var state : states.split(" ", -1)) {
            int n = nodes.size() + 1;
            nodes.add(
                    new ObservedLab.Node(
                            "turtle" + n,
                            "c" + n,
                            "p" + n,
                            ObservedLab.State.valueOf(state),
                            term));
        }
        var members =
                List.of(
                        new ObservedLab.Member("a1", "turtle1", false),
                        new ObservedLab.Member("b2", "turtle2", true));
        return new ObservedLab(
                nodes, leader, members, 1, List.of(faults), Map.of(), ObservedLab.NO_WRITE);
    }
}
