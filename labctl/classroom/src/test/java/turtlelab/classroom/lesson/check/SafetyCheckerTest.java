package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafetyCheckerTest {
    /** Each node as {@code ROLE TERM COMMIT TERM-OF-ENTRY-9}; that entry writes the key k. */
    private static ObservedLab lab(String... states) {
        var nodes = new ArrayList<ObservedLab.Node>();
        var facts = new HashMap<String, String>();
        for (var state : states) {
            var name = "turtle" + (nodes.size() + 1);
            var words = state.split(" ", -1);
            nodes.add(new ObservedLab.Node(name, "", "", ObservedLab.State.CURRENT, Long.parseLong(words[1])));
            facts.put(LabFact.ROLE.key(name), words[0]);
            facts.put(LabFact.COMMIT_INDEX.key(name), words[2]);
            facts.put(LabFact.ENTRY.key(name, "9"), words[3] + " k");
        }
        return new ObservedLab(nodes, "", List.of(), 0, List.of(), Map.of(), -1, facts);
    }

    private static Optional<String> violation(String property, ObservedLab... labs) {
        return new SafetyChecker(
                        Stream.of(labs).map(it -> LessonObservation.of(0, it)).toList())
                .findViolation(property);
    }

    @Test
    void twoLeadersViolateElectionSafetyOnlyInOneTermButAlsoOneAfterTheOther() {
        assertThat(violation("election-safety", lab("leader 2 8 2", "leader 3 8 2")))
                .isEmpty();
        assertThat(violation(
                        "election-safety",
                        lab("leader 3 8 2", "follower 2 8 2"),
                        lab("follower 3 8 2", "leader 3 8 2")))
                .contains("turtle1 and turtle2 were both elected in term 3.");
    }

    @Test
    void differentEntriesAreAViolationOnlyIfBothAreCommitted() {
        assertThat(violation("state-machine-safety", lab("leader 2 8 2", "leader 3 9 3")))
                .isEmpty();
        assertThat(violation("state-machine-safety", lab("leader 2 9 2"), lab("follower 3 8 2", "leader 3 9 3"))
                        .orElseThrow())
                .startsWith("At index 9, turtle1 committed k (term 2), but turtle2");
    }

    @ParameterizedTest
    @CsvSource({
        "9, turtle1, k, '', true",
        "8, turtle1, k, '', false",
        "9, turtle2, k, '', false",
        "9, turtle1, other, '', false",
        "9, turtle1, k, ' serializable:true', false"
    })
    void aReadIsStaleOnlyIfLinearizableAndAfterANewerWriteOfItsKey(
            int commitBefore, String node, String key, String more, boolean isStale) {
        var read = new ServedRequest(node, "Range", true, "key:\"%s\"%s".formatted(key, more));
        var history = List.of(
                LessonObservation.of(0, lab("leader 2 8 2", "leader 3 " + commitBefore + " 3")),
                LessonObservation.of(1, read, lab("leader 2 8 2", "leader 3 9 3")));

        assertThat(new SafetyChecker(history).findViolation("linearizability").isPresent())
                .isEqualTo(isStale);
    }

    @Test
    void onlyTheActionsThatViolateANeverConditionAreForecast() {
        var paused = lab("leader 2 8 2", "follower 2 8 2").with(Map.of(LabFact.TIME.key(), "paused"));
        var history =
                new StepHistory(List.of(LessonObservation.of(0, paused)), new LessonPlaceholders(paused, Map.of()));
        var conditions = Stream.of(
                        Map.of(CheckKeyword.TIME, "running"),
                        Map.of(CheckKeyword.NODE, "turtle2", CheckKeyword.IS, "stopped"))
                .map(it -> new StepCondition(StepCondition.When.NEVER, new Clauses(it), "No.", Optional.empty()))
                .toList();

        assertThat(new DeadEndForecast(history, conditions).findAll())
                .containsOnlyKeys("time_full", "time_tenth", "time_hundredth", "kill turtle2");
    }

    @Test
    void aLaterLeaderWithoutACommittedEntryIsAViolationBeforeItCommitsAnything() {
        assertThat(violation("leader-completeness", lab("leader 2 9 2", "follower 3 9 2", "leader 3 8 3")))
                .contains("At index 9, turtle1 committed k (term 2), but turtle3 leads term 3 without it.");
        assertThat(violation("leader-completeness", lab("leader 2 8 2", "leader 3 8 3")))
                .as("not committed")
                .isEmpty();
        assertThat(violation("leader-completeness", lab("leader 4 9 2", "leader 3 8 3")))
                .as("committed later")
                .isEmpty();
        assertThat(violation("leader-completeness", lab("leader 2 9 2", "leader 3 8 2")))
                .as("it has it")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "leader 2 8 2, follower 2 8 2, false",
        "follower 2 8 2, follower 2 8 2, true",
        "leader 2 8 2, candidate 3 8 2, true",
        "leader 2 8 2, leader 3 8 3, false"
    })
    void aDeposedLeaderIsADeadEndUnlessTheExceptionHolds(String first, String second, boolean isDeadEnd) {
        var lab = lab(first, second);
        var history = new StepHistory(List.of(LessonObservation.of(0, lab)), new LessonPlaceholders(lab, Map.of()));
        var unless = new Clauses(Map.of(CheckKeyword.NODE, "turtle2", CheckKeyword.ROLE, "leader"));
        var never = new StepCondition(
                StepCondition.When.NEVER,
                new Clauses(Map.of(CheckKeyword.DEPOSED, "turtle1")),
                "No.",
                Optional.empty(),
                Optional.of(unless));
        assertThat(history.findUnmet(List.of(never))).hasSize(isDeadEnd ? 1 : 0);
    }
}
