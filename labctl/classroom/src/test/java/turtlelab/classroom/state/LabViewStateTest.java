package turtlelab.classroom.state;

import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.classroom.state.ViewFixtures.after;
import static turtlelab.classroom.state.ViewFixtures.fold;
import static turtlelab.classroom.state.ViewFixtures.healthy;
import static turtlelab.classroom.state.ViewFixtures.log;
import static turtlelab.classroom.state.ViewFixtures.node;
import static turtlelab.classroom.state.ViewFixtures.role;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.LabEvent.RaftRole;

class LabViewStateTest {
    private static final LabEvent.Fault CUT = new LabEvent.Fault(
            1, "isolate", "isolate t1", List.of(), List.of(new LabEvent.Link("t1", "t2")), Optional.empty());

    private static String summary(LabEvent... events) {
        return new ViewCaption(after(events)).text();
    }

    private static List<String> described(LabViewState before, LabEvent event) {
        return new ChangeDescriber(before)
                .of(event).stream().map(LabEvent.Moment::text).toList();
    }

    private static LabEvent.Members members(LabEvent.Member... members) {
        return new LabEvent.Members(List.of(members));
    }

    @Test
    void anUnreachableNodeIsUnknownRatherThanStale() {
        var viewState = after(log("t1", 1, 1, 2), node("t1", Health.UNKNOWN));

        assertThat(viewState.leader()).isEmpty();
        assertThat(new ViewTable(viewState).rows().getFirst())
                .containsExactly("t1", "?", "no response", "?", "?", "?", "", "");
    }

    @Test
    void entriesOfANewLeaderReplaceThoseThatWereOnlyWritten() {
        var viewState = after(log("t1", 2, 1, 1, 2, 2, 2), log("t1", 2, 3, 3), new LabEvent.Faults(List.of(CUT)));

        assertThat(new ViewTable(viewState).rows().getFirst())
                .containsExactly("t1", "2", "leader", "3", "2", "2", "1 2 (3)", "isolate");
    }

    @Test
    void onlyTheEndOfALogIsKept() {
        var viewState = after(log("t1", 0, 1, new long[60]), log("t1", 0, 61, new long[60]));

        assertThat(viewState.log("t1").orElseThrow().entries())
                .hasSize(LabViewState.ENTRIES)
                .last()
                .returns(120L, LabEvent.Entry::index);
    }

    @Test
    void duplicateStatesAndUnknownNodesAreIgnored() {
        assertThat(after().isNew(node("t2", Health.HEALTHY))).isFalse();
        assertThat(after().isNew(node("t9", Health.HEALTHY))).isFalse();
        assertThat(after().isNew(node("t2", Health.PAUSED))).isTrue();
    }

    @Test
    void aNodeThatLeavesTheLabTakesAllThatWasKnownOfItAlong() {
        var two = new LabEvent.Lab("turtled", "local", List.of("t2", "t3"));

        assertThat(after(two, healthy(3).getFirst()).node("t1")).isEmpty();
    }

    @Test
    void theSummaryCountsWhoFollowsTheLeader() {
        assertThat(summary(role("t3", RaftRole.FOLLOWER, 2, "")))
                .isEqualTo("t1 leads in term 2. 2 of 3 are active, 2 are needed for quorum.");
    }

    @Test
    void twoWhoSayThatTheyLeadAreBothNamed() {
        assertThat(summary(role("t2", RaftRole.LEADER, 3, "t2")))
                .isEqualTo("t2 (term 3) and t1 (term 2) each claim to be the leader.");
    }

    @Test
    void theCaptionOfAnElectionNamesTheCandidate() {
        assertThat(summary(node("t1", Health.STOPPED), role("t2", RaftRole.CANDIDATE, 3, "")))
                .isEqualTo("No leader. t2 requests votes in term 3.");
    }

    @Test
    void thatNobodyCanWriteIsSaidOnlyWhenItIsKnown() {
        assertThat(summary(node("t1", Health.STOPPED), node("t2", Health.PAUSED)))
                .isEqualTo("No quorum: writes fail. 1 of 3 responds, 2 are needed for quorum.");
        assertThat(summary(node("t1", Health.UNKNOWN), node("t2", Health.UNKNOWN)))
                .startsWith("No leader is reachable.");
        assertThat(new ViewCaption(fold(healthy(3).subList(0, 1))).text()).isEqualTo("Nothing is known yet.");
    }

    @Test
    void aResumedLeaderStepsDownButARestartedOneDoesNot() {
        var follows = role("t1", RaftRole.FOLLOWER, 3, "t2");

        assertThat(described(after(node("t1", Health.PAUSED)), follows)).containsExactly("t1 steps down");
        assertThat(described(after(node("t1", Health.STOPPED)), follows)).isEmpty();
    }

    @Test
    void aReplacedMemberMakesTwoTimelineEntries() {
        var before = after(members(new LabEvent.Member("a", "t1", false, true)));

        assertThat(described(before, members(new LabEvent.Member("b", "t1", true, false))))
                .containsExactly("t1 is removed", "t1 is added as a learner");
    }

    @Test
    void faultsAndClockChangesAreOnTheTimeline() {
        var struck = new LabEvent.Faults(List.of(CUT));

        assertThat(described(after(), struck)).containsExactly("fault: isolate t1");
        assertThat(described(after(struck), new LabEvent.Faults(List.of()))).containsExactly("healed: isolate t1");
        assertThat(described(after(), new LabEvent.Clock(0.1, true, ""))).containsExactly("time runs 10 times slower");
    }

    @Test
    void twoClusterIdsAreReportedAndTheLargerClusterCounts() {
        var view = after(
                role("t2", RaftRole.LEADER, 2, "t2"),
                new LabEvent.Cluster("t1", "bb"),
                new LabEvent.Cluster("t2", "aa"),
                new LabEvent.Cluster("t3", "aa"));

        assertThat(new ViewCaption(view).text()).isEqualTo("2 separate clusters: aa (t2, t3) and bb (t1).");
        assertThat(view.leader()).contains("t2");
    }

    @Test
    void theMemberListOfAnotherClusterRemovesNobody() {
        var one = new LabEvent.Member("1", "t1", false, true);
        var two = new LabEvent.Member("2", "t2", false, true);
        var changes = new ChangeDescriber(after(new LabEvent.Members(List.of(one, two), Optional.of("aa"))));

        assertThat(changes.of(new LabEvent.Members(List.of(one), Optional.of("bb"))))
                .isEmpty();
        assertThat(changes.of(new LabEvent.Members(List.of(one), Optional.of("aa"))))
                .hasSize(1);
    }
}
