package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.format.LessonCatalog;

/** Tests of the built-in lessons' checks, with requests that were all served between two observations. */
class GoalGradingTest {
    private static final ServedRequest PUT = new ServedRequest("turtle2", "Put", true, "key:\"color\" value_size:4");
    private static final ServedRequest GET =
            new ServedRequest("turtle1", "Range", true, "key:\"color\" serializable:true");

    @ParameterizedTest
    @CsvSource({"green, true, true", "blue, true, false", "green, false, false"})
    void aStaleReadReturnsTheOldValueAfterTheWrite(String atTurtle1, boolean writesFirst, boolean passes) {
        var lab = lab(Map.of("color", "blue"), Map.of(LabFact.LOCAL_VALUE.key("turtle1", "color"), atTurtle1));
        var seen = List.of(LessonObservation.of(0, PUT, lab), LessonObservation.of(0, GET, lab));

        assertThat(passes("34-failures-final", 1, writesFirst ? seen : seen.reversed()))
                .isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"6, 0, true", "5, 0, true", "4, 0, false", "6, 1, false"})
    void bobWritesAfterHeHasTakenTheFreeLock(String revisionOfWrite, int comparedVersion, boolean passes) {
        var lab = lab(
                Map.of("lock", "bob", "balance", "70"),
                Map.of(
                        LabFact.MOD_REVISION.key("lock"), "5",
                        LabFact.MOD_REVISION.key("balance"), "7",
                        LabFact.PREVIOUS.key("balance"), "150",
                        LabFact.PREVIOUS_REVISION.key("balance"), revisionOfWrite));
        var txn = "compare:<key:\"lock\" version:%d > success:<request_put:<key:\"lock\" >>".formatted(comparedVersion);
        var seen = LessonObservation.of(0, new ServedRequest("turtle1", "Txn", true, txn), lab);

        assertThat(passes("14-locks", 2, List.of(seen))).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({"8, true", "prevLogIndex=8, true", "prevLogIndex: 8, true", "prevLogIndex=18, false", "9=8, false"})
    void anAnswerMayIncludeTheNameOfItsField(String answer, boolean passes) {
        var lab = lab(Map.of(), Map.of(LabFact.COMMIT_INDEX.key("turtle1"), "8"));
        var seen = LessonObservation.of(0, RecordedCommand.answering(answer), lab);

        assertThat(passes("17-replication", 2, List.of(seen))).isEqualTo(passes);
    }

    private static boolean passes(String folder, int step, List<LessonObservation> seen) {
        var lesson = LessonCatalog.at(Path.of("../lessons", folder))
                .sources()
                .getFirst()
                .parse();
        var history =
                new StepHistory(seen, new LessonPlaceholders(seen.getLast().scene(), Map.of()));
        return history.findUnmet(lesson.step(step).check()).isEmpty();
    }

    private static ObservedLab lab(Map<String, String> keys, Map<String, String> facts) {
        var nodes = Stream.of("turtle1", "turtle2", "turtle3")
                .map(it -> new ObservedLab.Node(it, it, it, ObservedLab.State.CURRENT, 2))
                .toList();
        return new ObservedLab(nodes, "turtle2", List.of(), 1, List.of(), keys, ObservedLab.NO_WRITE, facts);
    }
}
