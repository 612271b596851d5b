package turtlelab.classroom.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.picture.Scene.after;
import static turtlelab.classroom.picture.Scene.fold;
import static turtlelab.classroom.picture.Scene.healthy;
import static turtlelab.classroom.picture.Scene.log;
import static turtlelab.classroom.picture.Scene.node;
import static turtlelab.classroom.picture.Scene.role;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.classroom.event.Event.Office;

class PictureTest {
    private static final Event.Fault CUT =
            new Event.Fault(
                    1,
                    "isolate",
                    "isolate t1",
                    List.of(),
                    List.of(new Event.Link("t1", "t2")),
                    Optional.empty());

    private static String summary(Event... events) {
        return new Summary(after(events)).text();
    }

    private static List<String> told(Picture before, Event event) {
        return new Narrator(before).of(event).stream().map(Event.Moment::text).toList();
    }

    private static Event.Members members(Event.Member... members) {
        return new Event.Members(List.of(members));
    }

    @Test
    void whatIsNotHeardIsUnknownAndNotAsItLastWas() {
        var picture = after(log("t1", 1, 1, 2), node("t1", Condition.UNKNOWN));

        assertThat(picture.leader()).isEmpty();
        assertThat(new Screen(picture).rows().getFirst())
                .containsExactly("t1", "?", "no response", "?", "?", "?", "", "");
    }

    @Test
    void entriesOfANewLeaderReplaceThoseThatWereOnlyWritten() {
        var picture =
                after(
                        log("t1", 2, 1, 1, 2, 2, 2),
                        log("t1", 2, 3, 3),
                        new Event.Faults(List.of(CUT)));

        assertThat(new Screen(picture).rows().getFirst())
                .containsExactly("t1", "2", "leader", "3", "2", "2", "1 2 (3)", "isolate");
    }

    @Test
    void onlyTheEndOfALogIsKept() {
        var picture = after(log("t1", 0, 1, new long[60]), log("t1", 0, 61, new long[60]));

        assertThat(picture.log("t1").orElseThrow().entries())
                .hasSize(Picture.ENTRIES)
                .last()
                .returns(120L, Event.Entry::index);
    }

    @Test
    void aStateThatIsKnownOrOfAStrangerIsNoNews() {
        assertThat(after().isNews(node("t2", Condition.HEALTHY))).isFalse();
        assertThat(after().isNews(node("t9", Condition.HEALTHY))).isFalse();
        assertThat(after().isNews(node("t2", Condition.PAUSED))).isTrue();
    }

    @Test
    void aNodeThatLeavesTheLabTakesAllThatWasKnownOfItAlong() {
        var two = new Event.Lab("turtled", "local", List.of("t2", "t3"));

        assertThat(after(two, healthy(3).getFirst()).node("t1")).isEmpty();
    }

    @Test
    void theSummaryCountsWhoFollowsTheLeader() {
        assertThat(summary(role("t3", Office.FOLLOWER, 2, "")))
                .isEqualTo("t1 leads in term 2. 2 of 3 are active, 2 are needed for quorum.");
    }

    @Test
    void twoWhoSayThatTheyLeadAreBothNamed() {
        assertThat(summary(role("t2", Office.LEADER, 3, "t2")))
                .isEqualTo("t2 (term 3) and t1 (term 2) each claim to be the leader.");
    }

    @Test
    void anElectionIsToldByItsCandidate() {
        assertThat(summary(node("t1", Condition.STOPPED), role("t2", Office.CANDIDATE, 3, "")))
                .isEqualTo("No leader. t2 requests votes in term 3.");
    }

    @Test
    void thatNobodyCanWriteIsSaidOnlyWhenItIsKnown() {
        assertThat(summary(node("t1", Condition.STOPPED), node("t2", Condition.PAUSED)))
                .isEqualTo("No quorum: writes fail. 1 of 3 responds, 2 are needed for quorum.");
        assertThat(summary(node("t1", Condition.UNKNOWN), node("t2", Condition.UNKNOWN)))
                .startsWith("No leader is reachable.");
        assertThat(new Summary(fold(healthy(3).subList(0, 1))).text())
                .isEqualTo("Nothing is known yet.");
    }

    @Test
    void aLeaderThatWakesUpIsToldToLeadNoMoreButNotOneThatStartsAnew() {
        var follows = role("t1", Office.FOLLOWER, 3, "t2");

        assertThat(told(after(node("t1", Condition.PAUSED)), follows))
                .containsExactly("t1 steps down");
        assertThat(told(after(node("t1", Condition.STOPPED)), follows)).isEmpty();
    }

    @Test
    void aReplacedMemberIsTwoMoments() {
        var before = after(members(new Event.Member("a", "t1", false, true)));

        assertThat(told(before, members(new Event.Member("b", "t1", true, false))))
                .containsExactly("t1 is removed", "t1 is added as a learner");
    }

    @Test
    void faultsAndTheClockAreMoments() {
        var struck = new Event.Faults(List.of(CUT));

        assertThat(told(after(), struck)).containsExactly("fault: isolate t1");
        assertThat(told(after(struck), new Event.Faults(List.of())))
                .containsExactly("healed: isolate t1");
        assertThat(told(after(), new Event.Clock(0.1, true, "")))
                .containsExactly("time runs 10 times slower");
    }
}
