package turtlelab.classroom.lesson.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.IncidentRoles;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.check.CheckKeyword;

class IncidentParserTest {
    private static final String RULES = """
            title: Slow
            minutes: 2
            start: {nodes: 3, then: [kill: "{node.name}", "labctl ctl --endpoints {other} put a b"]}
            incident:
              par-steps: 2
              symptoms: [{ now: { running: 2 }, else: It runs. }]
              check: [{ not-now: { node: "{node.name}", is: stopped }, else: It is down. }]
              hints: ["Ask {node}."]
              solve: ["labctl start {node.name}"]
              signs: [{ command: labctl status, matches: status, shows: one is down }]
            """;
    private static final String TEXT = "# pager\nIt is\nslow.\n# cause\n{node.name}\n# repair\nr\n# worse\nw\n";

    private static RawLesson files(String rules, String text) {
        return new RawLesson("01-slow", "here", Map.of(RawLesson.RULES, rules, RawLesson.TEXT, text));
    }

    @Test
    void rolesBecomeTheirNodesInLinesChecksAndTexts() {
        var definition = files(RULES, TEXT).parseIncident(new IncidentRoles("turtle3", "turtle1"));

        assertThat(definition.lesson().lessonSetup().then())
                .containsExactly(
                        new LessonLine.Operation(LabOperation.KILL, "turtle3", 1),
                        new LessonLine.Run(List.of("ctl", "--endpoints", "{turtle1}", "put", "a", "b"), false, ""));
        assertThat(definition.lesson().values(CheckKeyword.NODE)).containsExactly("turtle3");
        assertThat(definition.incident().pager()).isEqualTo("It is slow.");
        assertThat(definition.incident().debrief().cause()).isEqualTo("turtle3");
        assertThat(definition.canaryNode()).isEqualTo("turtle1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "par-steps | par-step | lesson.yaml:5: 'par-step' is not a known key here: did you mean",
                "running: 2 | runing: 2 | lesson.yaml:6: 'runing' is not a known key",
                "not-now | once | lesson.yaml:7: a repair is judged by its result",
                "nodes: 3 | nodes: 2 | three nodes or more",
                "nodes: 3 | nodes: 3, engine: etcd | only a lesson has 'engine'",
                "kill: | kil: | did you mean 'kill'",
                "Ask {node} | Ask {nod} | not a known placeholder",
                "put a b | watch a & | no background client",
            })
    void aMistakeNamesItsPlaceAndFix(String right, String wrong, String message) {
        assertThatThrownBy(files(RULES.replace(right, wrong), TEXT)::parseIncident)
                .isInstanceOf(InvalidLessonException.class)
                .hasMessageContaining(message);
    }

    @Test
    void everySectionOfTheTextIsNeeded() {
        assertThatThrownBy(files(RULES, TEXT.replace("# worse\nw\n", ""))::parseIncident)
                .hasMessageContaining("'# worse'");
    }

    @Test
    void aPackHoldsLessonsAndIncidentsApart(@TempDir Path folder) throws IOException {
        var lesson = LessonFixtures.with("title", "title");
        var pack = Files.write(
                folder.resolve("p.zip"), LessonPack.of(new LessonCatalog(List.of(files(RULES, TEXT), lesson))));

        assertThat(LessonCatalog.at(pack).incidents().names()).containsExactly("slow");
        assertThat(LessonCatalog.at(pack).lessons().names()).containsExactly(lesson.name());
    }
}
