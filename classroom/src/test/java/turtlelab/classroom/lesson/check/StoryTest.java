package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.lesson.format.Drafts;

class StoryTest {
    private static final Scene WELL = scene("turtle1", 2, "CURRENT CURRENT CURRENT");
    private static final Scene CUT = scene("turtle2", 5, "LOST CURRENT BEHIND", "isolate turtle1");
    private static final Scene DOWN = scene("", 5, "LOST STOPPED PAUSED");

    @Test
    void nowAsksTheLastMomentOnlyAndOnceAny() {
        var story = story(seen(WELL), seen(CUT), seen(WELL));
        assertThat(meets(story, "now: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(story, "once: { fault: isolate turtle1 }")).isTrue();
        assertThat(meets(story, "never: { fault: isolate turtle1 }")).isFalse();
        assertThat(meets(story, "never: { leader: none }")).isTrue();
    }

    @Test
    void theWordsOfOneConditionAreTrueOfOneMoment() {
        var story = story(ran(WELL, 0, "ctl put a 1"), ran(CUT, 1, "ctl put a 2"));
        assertThat(meets(story, "once: { write: not ok, while: isolate turtle1 }")).isTrue();
        assertThat(meets(story, "once: { write: ok, while: isolate turtle1 }")).isFalse();
    }

    @Test
    void laterLooksBehindWhatMetTheConditionBeforeIt() {
        String[] order = {"once: { leader: none }", "later: { healthy: 3 }"};
        assertThat(unmet(story(seen(WELL), seen(DOWN)), order)).containsExactly("no 1");
        assertThat(unmet(story(seen(WELL)), order)).containsExactly("no 0", "no 1");
        assertThat(unmet(story(seen(DOWN), seen(WELL)), order)).isEmpty();
    }

    @Test
    void eachWordAboutTheClusterTellsTwoScenesApart() {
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
            assertThat(meets(story(seen(WELL), seen(CUT)), now(words))).as(words).isTrue();
            assertThat(meets(story(seen(WELL), seen(WELL)), now(words))).as(words).isFalse();
        }
        assertThat(meets(story(seen(WELL), seen(CUT)), now("term: higher by 4"))).isFalse();
        assertThat(meets(story(seen(WELL)), now("logs: equal, term: same, leader: same"))).isTrue();
        assertThat(meets(story(seen(CUT)), now("logs: equal"))).isFalse();
    }

    @Test
    void whereNobodyLeadsNoOtherLeadsAndNoKeyIsKnownToBeGone() {
        var story = story(seen(WELL), seen(DOWN));
        assertThat(meets(story, now("leader: not turtle1"))).isFalse();
        assertThat(meets(story, now("key: lock, value: none"))).isFalse();
        assertThat(meets(story, now("leader: none, running: 1"))).isTrue();
        assertThat(meets(story(seen(WELL)), now("key: lock, value: none"))).isTrue();
    }

    @Test
    void membersAreCountedByTheirVotesAndKnownAsNewByTheirIds() {
        var story = story(seen(Scene.NOTHING), seen(WELL));
        assertThat(meets(story, now("members: 2, voters: 1, learners: 1"))).isTrue();
        assertThat(meets(story, now("node: turtle2, is: learner"))).isTrue();
        assertThat(meets(story, now("node: turtle3, is: member"))).isFalse();
        assertThat(meets(story, now("node: turtle1, is: new"))).isTrue();
        assertThat(meets(story(seen(WELL), seen(CUT)), now("node: turtle1, is: new"))).isFalse();
    }

    @Test
    void aWriteThatWasNotMeasuredIsNotQuick() {
        assertThat(meets(story(seen(WELL)), now("write-ms: at most 400"))).isFalse();
    }

    @Test
    void aMistypedWriteIsNoFailedWrite() {
        var call = new Call(List.of("ctl", "put"), 128, "Error: put command needs 1 argument", "");
        assertThat(meets(story(new Moment(0, call, WELL)), "once: { write: not ok }")).isFalse();
    }

    @Test
    void aReadIsKnownByItsKeyItsAnswerItsNodeAndItsConsistency() {
        var words = List.of("ctl", "get", "a", "--consistency=s");
        var story = story(new Moment(0, new Call(words, 0, "a\nhello\n", "turtle1"), CUT));
        var read = "once: { read: a, answer: hello, serializable: true, at: turtle1 }";
        assertThat(meets(story, read)).isTrue();
        for (var other : List.of("read: b", "read: a, answer: hell", "read: a, at: leader")) {
            assertThat(meets(story, "once: { " + other + " }")).as(other).isFalse();
        }
    }

    @Test
    void whatWasSaidIsFoundAcrossTheEndOfALine() {
        var call = new Call(List.of("check", "--sin=x"), 7, "Verdict:\n  broken.", "");
        var words = "once: { ran: check --sin x, exit: 7, said: 'Verdict: broken' }";
        assertThat(meets(story(new Moment(0, call, WELL)), words)).isTrue();
    }

    @Test
    void namesStandForWhatIsSeenAndForWhatTheLatestCommandPrinted() {
        var history =
                List.of(said("* line 1, * line 2,"), said("* line 3, x\n* line 4, * line 5,"));
        var names =
                new Names(CUT, Map.of())
                        .with(Map.of("liar", new Learned("check", "line ... line {},")), history);
        assertThat(names.in("{leader} {turtle1.id} {follower.name} {behind} {liar} {turtle9}"))
                .isEqualTo("c2 a1 turtle3 turtle1, turtle3 4 TURTLE9");
        assertThat(names.know("{turtle9}")).isFalse();
    }

    private static Moment said(String text) {
        return new Moment(0, new Call(List.of("check"), 0, text, ""), WELL);
    }

    private static String now(String words) {
        return "now: { " + words + " }";
    }

    private static boolean meets(Story story, String condition) {
        return unmet(story, condition).isEmpty();
    }

    private static List<String> unmet(Story story, String... conditions) {
        var check =
                IntStream.range(0, conditions.length)
                        .mapToObj(i -> "{ %s, else: no %d }".formatted(conditions[i], i))
                        .collect(Collectors.joining(", "));
        return story.unmet(Drafts.with(Drafts.CONDITION, check).read().step(1).check());
    }

    private static Story story(Moment... moments) {
        return new Story(List.of(moments), new Names(WELL, Map.of()));
    }

    private static Moment seen(Scene scene) {
        return Moment.seen(0, scene);
    }

    private static Moment ran(Scene scene, int exit, String words) {
        return new Moment(0, new Call(List.of(words.split(" ", -1)), exit, "", ""), scene);
    }

    private static Scene scene(String leader, long term, String states, String... faults) {
        var nodes = new ArrayList<Scene.Node>();
        for (var state : states.split(" ", -1)) {
            int n = nodes.size() + 1;
            nodes.add(
                    new Scene.Node(
                            "turtle" + n, "c" + n, "p" + n, Scene.State.valueOf(state), term));
        }
        var members =
                List.of(
                        new Scene.Member("a1", "turtle1", false),
                        new Scene.Member("b2", "turtle2", true));
        return new Scene(nodes, leader, members, 1, List.of(faults), Map.of(), Scene.NO_WRITE);
    }
}
