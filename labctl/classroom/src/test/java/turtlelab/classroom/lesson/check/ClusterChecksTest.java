package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterChecksTest {

    private static final Map<String, String> SPLIT =
            Map.of(LabFact.SPLIT.key(), "two leaders; replace turtle2", LabFact.OUTSIDER.key("turtle2"), "yes");

    private static List<String> unmet(Map<CheckKeyword, String> clauses, Map<String, String> facts) {
        var nodes = Stream.of("turtle1", "turtle2")
                .map(it -> new ObservedLab.Node(it, "", "", ObservedLab.State.CURRENT, 2))
                .toList();
        var members =
                List.of(new ObservedLab.Member("1", "turtle1", false), new ObservedLab.Member("2", "turtle2", true));
        var lab = new ObservedLab(nodes, "turtle1", members, 2, List.of(), Map.of(), 0, facts);
        var condition = new StepCondition(StepCondition.When.NOW, new Clauses(clauses), "No.", Optional.empty());
        var history = new StepHistory(List.of(LessonObservation.of(0, lab)), new LessonPlaceholders(lab, Map.of()));
        return history.findUnmet(List.of(condition)).stream()
                .map(history::explain)
                .toList();
    }

    @Test
    void nodesOfAnotherClusterAreNotHealthyUnlessTheLessonExpectsThem() {
        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2"), Map.of())).isEmpty();
        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2"), SPLIT))
                .containsExactly("No. Observed: healthy: turtle1; two leaders; replace turtle2.");
        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2", CheckKeyword.CLUSTERS, "2"), SPLIT))
                .isEmpty();
    }

    @Test
    void theErrorThatEndedANodeIsShown() {
        var facts = Map.of(LabFact.EXIT_ERROR.key("turtle2"), "wipe the `data` dir");
        assertThat(unmet(Map.of(CheckKeyword.RUNNING, "3"), facts))
                .singleElement()
                .asString()
                .contains("turtle2 exited with `wipe the 'data' dir`");
    }

    @Test
    void everyCompanionIsAKeyword() {
        assertThat(CheckKeyword.values())
                .allSatisfy(it -> assertThat(it.companions()).doesNotContain(it));
    }

    @Test
    void aFullVoterIsVotingButNotHealthyAndALearnerTheReverse() {
        var full = Map.of(LabFact.UNHEALTHY.key("turtle1"), "the database is full");

        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2"), full)).containsExactly("No. Observed: healthy: turtle2.");
        assertThat(unmet(Map.of(CheckKeyword.VOTING, "2"), full)).containsExactly("No. Observed: voting: turtle1.");
    }

    @Test
    void aCheckCanAskForAnAlarmOnOtherwiseHealthyNodes() {
        var full = Map.of(LabFact.UNHEALTHY.key("turtle1"), "the database is full", LabFact.ALARM.key(), "NOSPACE");

        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2", CheckKeyword.ALARM, "NOSPACE"), full))
                .isEmpty();
        assertThat(unmet(Map.of(CheckKeyword.HEALTHY, "2", CheckKeyword.ALARM, "none"), full))
                .isNotEmpty();
    }
}
