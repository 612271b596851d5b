package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.engine.LessonState;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.classroom.lesson.format.LessonFixtures;

class StepHistoryTest {
    private static final ObservedLab HEALTHY = scene("turtle1", 2, "CURRENT CURRENT CURRENT");
    private static final ObservedLab CUT = scene("turtle2", 5, "LOST CURRENT BEHIND", "isolate turtle1");
    private static final ObservedLab DOWN = scene("", 5, "LOST STOPPED PAUSED");

    @Test
    void nowAsksTheLastMomentOnlyAndOnceAny() {
        var history = history(seen(HEALTHY), seen(CUT), seen(HEALTHY));
        assertThat(meets(history, "now: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(history, "once: { fault: isolate turtle1 }")).isTrue();
        assertThat(meets(history, "never: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(history, "never: { leader: none }")).isTrue();
        assertThat(meets(history, "not-now: { fault: isolate turtle1 }")).isTrue();
        assertThat(meets(history, "not-now: { leader: turtle1, healthy: 3 }")).isFalse();
    }

    @Test
    void allClausesOfAConditionHoldAtOneMoment() {
        var history = history(ran(HEALTHY, 0, "ctl put a 1"), ran(CUT, 1, "ctl put a 2"));
        assertThat(meets(history, "once: { write: not ok, while: isolate turtle1 }"))
                .isTrue();
        assertThat(meets(history, "once: { write: ok, while: isolate turtle1 }"))
                .isFalse();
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
        for (var words : List.of(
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
            assertThat(meets(history(seen(HEALTHY), seen(CUT)), now(words)))
                    .as(words)
                    .isTrue();
            assertThat(meets(history(seen(HEALTHY), seen(HEALTHY)), now(words)))
                    .as(words)
                    .isFalse();
        }
        assertThat(meets(history(seen(HEALTHY), seen(CUT)), now("term: higher by 4")))
                .isFalse();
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
        var command = new RecordedCommand(List.of("ctl", "put"), 128, "Error: put command needs 1 argument", "");
        assertThat(meets(history(LessonObservation.of(0, command, HEALTHY)), "once: { write: not ok }"))
                .isFalse();
    }

    @Test
    void aReadIsKnownByItsKeyItsAnswerItsNodeAndItsConsistency() {
        var words = List.of("ctl", "get", "a", "--consistency=s");
        var history = history(LessonObservation.of(0, new RecordedCommand(words, 0, "a\nhello\n", "turtle1"), CUT));
        var read = "once: { read: a, answer: hello, serializable: true, at: turtle1 }";
        assertThat(meets(history, read)).isTrue();
        for (var other : List.of("read: b", "read: a, answer: hell", "read: a, at: leader")) {
            assertThat(meets(history, "once: { " + other + " }")).as(other).isFalse();
        }
    }

    @Test
    void outputMatchesAcrossLineBreaks() {
        var command = new RecordedCommand(List.of("check", "--sin=x"), 7, "Verdict:\n  broken.", "");
        var words = "once: { ran: check --sin x, exit: 7, said: 'Verdict: broken' }";
        assertThat(meets(history(LessonObservation.of(0, command, HEALTHY)), words))
                .isTrue();
    }

    @Test
    void placeholdersExpandToLabStateAndCapturedOutput() {
        var history = List.of(output("* line 1, * line 2,"), output("* line 3, x\n* line 4, * line 5,"));
        var placeholders = new LessonPlaceholders(CUT, Map.of())
                .with(Map.of("liar", new CapturePattern("check", "line ... line {},")), history);
        assertThat(placeholders.expand("{leader} {turtle1.id} {follower.name} {behind} {liar} {turtle9}"))
                .isEqualTo("c2 a1 turtle3 turtle1, turtle3 4 TURTLE9");
        assertThat(placeholders.canExpand("{turtle9}")).isFalse();
    }

    @Test
    void theBracesOfOtherProgramsAreShownAsTyped() {
        var typed = "echo ${ep} | awk '{print}'; curl -w %{url}; {{end}} ";
        var placeholders = new LessonPlaceholders(CUT, Map.of());

        assertThat(LessonPlaceholders.unknown(typed + "\\{mine}\n{turtel1}", List.of()))
                .containsExactly("turtel1");
        assertThat(placeholders.canExpand(typed)).isTrue();
        assertThat(placeholders.expand(typed + "\\{leader} ${leader}")).isEqualTo(typed + "{leader} $c2");
    }

    @Test
    void feedbackNamesOnlyWhatDiffers() {
        assertThat(feedback(history(seen(CUT)), now("running: 3, healthy: 3")))
                .containsExactly("no 0 Observed: healthy: turtle2, turtle3.");
    }

    @Test
    void aDeadEndHidesOtherAdviceAndSaysHowToReset() {
        assertThat(feedback(history(seen(DOWN), seen(CUT)), now("healthy: 3"), "never: { leader: none }"))
                .singleElement()
                .asString()
                .startsWith("no 1")
                .contains("labctl lesson retry");
    }

    @Test
    void anAnswerIsGradedByTheStateInWhichItWasGivenAndNotRevealed() {
        var asked = "once: { answered: '{leader.name}' }";
        var answer = RecordedCommand.answering(" Turtle2 ");

        assertThat(meets(history(LessonObservation.of(0, answer, CUT), seen(HEALTHY)), asked))
                .isTrue();
        assertThat(feedback(history(LessonObservation.of(0, answer, HEALTHY), seen(CUT)), asked))
                .containsExactly("no 0 Observed: you answered Turtle2.");
    }

    @Test
    void aCommandThatReachedNoNodeIsNoRequest() {
        var failedPut = "once: { request: put, result: not ok }";

        assertThat(meets(history(ran(HEALTHY, 1, "ctl put a 1")), failedPut)).isFalse();
        assertThat(meets(served("Put", false, "key:\"a\" value_size:1 "), failedPut))
                .isTrue();
        assertThat(meets(served("Put", true, "key:\"a\" value_size:1 "), failedPut))
                .isFalse();
    }

    @Test
    void aRangeCountsForEachKeyInIt() {
        var prefix = served("Range", true, "key:\"\\303\\251\" range_end:\"\\303\\252\" ");

        assertThat(meets(prefix, "once: { request: get, key: été, at: turtle1 }"))
                .isTrue();
        assertThat(meets(prefix, "once: { request: get, key: ê }")).isFalse();
        assertThat(meets(prefix, "once: { request: get, serializable: true }")).isFalse();
    }

    @Test
    void onlyAComparisonWithTheTokenIsAFence() {
        var fenced = "once: { request: put, key: b, guard: lock = 2 }";
        var txn = "compare:<%s > success:<request_put:<key:\"b\" value_size:2 >> failure:<>";

        assertThat(Stream.of(
                                "target:MOD key:\"lock\" mod_revision:2",
                                "target:CREATE key:\"lock\" create_revision:2",
                                "target:MOD key:\"lock\" mod_revision:22",
                                "result:LESS target:MOD key:\"lock\" mod_revision:2",
                                "target:VALUE key:\"nonsense\" value_size:1")
                        .map(it -> meets(served("Txn", true, txn.replace("%s", it)), fenced)))
                .containsExactly(true, true, false, false, false);
    }

    @Test
    void aMetricMustBeKnownAndFitAtEveryRunningNode() {
        var history = history(seen(HEALTHY.with(Map.of(LabFact.METRIC.key("turtle1", "m"), "5"))));

        assertThat(meets(history, now("metric: m, amount: at most 5, node: turtle1")))
                .isTrue();
        assertThat(meets(history, now("metric: m, amount: at most 4, node: turtle1")))
                .isFalse();
        assertThat(meets(history, now("metric: m, amount: at most 5"))).isFalse();
    }

    private static StepHistory served(String method, boolean ok, String content) {
        return history(LessonObservation.of(0, new ServedRequest("turtle1", method, ok, content), HEALTHY));
    }

    private static LessonObservation output(String text) {
        return LessonObservation.of(0, new RecordedCommand(List.of("check"), 0, text, ""), HEALTHY);
    }

    private static String now(String words) {
        return "now: { " + words + " }";
    }

    private static boolean meets(StepHistory history, String condition) {
        return unmet(history, condition).isEmpty();
    }

    private static List<String> feedback(StepHistory history, String... conditions) {
        var check = IntStream.range(0, conditions.length)
                .mapToObj(i -> "{ %s, else: no %d }".formatted(conditions[i], i))
                .collect(Collectors.joining(", "));
        var question = check.contains("answered") ? "\n    question: { ask: Who }" : "";
        var state = LessonState.initial(
                LessonFixtures.with(LessonFixtures.CONDITION + "]", check + "]" + question)
                        .parse(),
                0);
        return StepVerdict.grade(state, history, state.step().check()).unmet();
    }

    private static List<String> unmet(StepHistory history, String... conditions) {
        return feedback(history, conditions).stream()
                .map(it -> it.replaceFirst(" Observed: .*", ""))
                .toList();
    }

    private static StepHistory history(LessonObservation... moments) {
        return new StepHistory(List.of(moments), new LessonPlaceholders(HEALTHY, Map.of()));
    }

    private static LessonObservation seen(ObservedLab observedLab) {
        return LessonObservation.of(0, observedLab);
    }

    private static LessonObservation ran(ObservedLab observedLab, int exit, String words) {
        return LessonObservation.of(0, new RecordedCommand(List.of(words.split(" ", -1)), exit, "", ""), observedLab);
    }

    private static ObservedLab scene(String leader, long term, String states, String... faults) {
        var nodes = new ArrayList<ObservedLab.Node>();
        for (var state : states.split(" ", -1)) {
            int n = nodes.size() + 1;
            nodes.add(new ObservedLab.Node("turtle" + n, "c" + n, "p" + n, ObservedLab.State.valueOf(state), term));
        }
        var members =
                List.of(new ObservedLab.Member("a1", "turtle1", false), new ObservedLab.Member("b2", "turtle2", true));
        return new ObservedLab(nodes, leader, members, 1, List.of(faults), Map.of(), ObservedLab.NO_WRITE, Map.of());
    }
}
