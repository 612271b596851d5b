package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.format.LessonCatalog;

class ReplicaCaptureTest {
    /** An observation in which turtle1 leads, and the nodes of these digits have the entry. */
    private static LessonObservation seen(String holders) {
        var nodes = new ArrayList<ObservedLab.Node>();
        var facts = new HashMap<String, String>();
        for (var digit : List.of("1", "2", "3")) {
            nodes.add(new ObservedLab.Node("turtle" + digit, "url" + digit, "", ObservedLab.State.CURRENT, 2));
            if (holders.contains(digit)) {
                facts.put(LabFact.ENTRY_INDEX.key("turtle" + digit, "color"), "9");
            }
        }
        return LessonObservation.of(0, new ObservedLab(nodes, "turtle1", List.of(), 1, List.of(), Map.of(), 0, facts));
    }

    @ParameterizedTest
    @CsvSource({"1 13 123, turtle3 at url3", "1 12 123, turtle2 at url2", "1, turtle2 at url2"})
    void theReplicationLessonNamesTheFollowerThatWasChosen(String holders, String expected) {
        var lesson = LessonCatalog.at(Path.of("../lessons"))
                .find("replication")
                .orElseThrow()
                .parse();
        var history =
                Stream.of(holders.split(" ", -1)).map(ReplicaCaptureTest::seen).toList();

        var names = new LessonPlaceholders(history.getLast().scene(), Map.of()).with(lesson.captures(), history);

        assertThat(names.expand("{replica.name} at {replica}")).isEqualTo(expected);
        assertThat(names.expand(lesson.step(5).predict().orElseThrow().ask())).startsWith(expected.split(" ", -1)[0]);
    }
}
