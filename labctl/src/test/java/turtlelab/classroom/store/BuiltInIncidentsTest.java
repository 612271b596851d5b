package turtlelab.classroom.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentAttempt;
import turtlelab.classroom.incident.IncidentReport;
import turtlelab.classroom.lesson.IncidentRoles;

class BuiltInIncidentsTest {
    @Test
    void eachHasThreeHintsAndFitsTheTerminalWhicheverNodesHaveItsRoles() {
        var catalog = BuiltInLessons.fromClassPath("incidents");
        var random = new Random(61);
        assertThat(catalog.incidents().sources()).hasSize(9);
        for (var files : catalog.sources()) {
            var incident = files.parseIncident(IncidentRoles.draw(random))
                    .incident()
                    .expand(it -> it.replaceAll("\\{turtle\\d}", "http://127.0.0.2:2379"));
            var attempt = new IncidentAttempt(files.name(), Map.of(), false, 0, List.of(), incident)
                    .hinted(0)
                    .hinted(0)
                    .hinted(0)
                    .hinted(0);
            var report = new IncidentReport(
                    new AttemptRecord(attempt, 1, List.of(), List.of(), AttemptRecord.State.REPAIRED, 0));
            assertThat(attempt.hints()).hasSize(3);
            assertThat(incident.headline()).doesNotContainPattern("turtle\\d");
            assertThat(Stream.concat(report.pager(List.of(), 80).stream(), report.debrief(80).stream()))
                    .allSatisfy(it -> assertThat(it).doesNotContain("{").hasSizeLessThan(81));
        }
    }
}
