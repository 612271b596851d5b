package turtlelab.classroom.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class IncidentReportTest {
    private static IncidentReport open(IncidentAttempt attempt) {
        return new IncidentReport(
                new AttemptRecord(attempt, 65_000, List.of(), List.of(), AttemptRecord.State.OPEN, 0));
    }

    @Test
    void anOpenIncidentHidesItsCauseAndARandomOneItsName() {
        var report = open(IncidentFixtures.attempt("amnesia", true));
        assertThat(String.join("\n", report.pager(List.of(), 80)))
                .contains("turtle3", "Clock 1:05", "Points so far: 100")
                .doesNotContain("amnesia", "older copy");
        assertThat(report.json().toString()).doesNotContain("amnesia", "older copy", "replace");
        assertThat(open(IncidentFixtures.ATTEMPT).json().path("name").asText()).isEqualTo("amnesia");
    }

    @Test
    void theTimeLineIsInOrderAndMarksStepsAndTheFirstSign() {
        var steps = List.of(
                IncidentFixtures.step(1_000, "status"),
                IncidentFixtures.step(2_000, "logs turtle3"),
                IncidentFixtures.step(3_000, "curl http://a/metrics"),
                IncidentFixtures.step(61_000, "replace turtle3"));
        var attempt = IncidentFixtures.ATTEMPT.hinted(IncidentFixtures.ATTEMPT.began() + 1_500);
        var attemptRecord = IncidentFixtures.repaired(attempt, List.of(new Outage(62_000, 70_000)), steps);
        assertThat(new IncidentReport(attemptRecord).debrief(80))
                .containsSequence(
                        "   0:01  labctl status",
                        "   0:01  Hint: What did turtle3 log before it exited?",
                        "   0:02  labctl logs turtle3 [first sign]",
                        "   0:03  curl http://a/metrics",
                        "   1:01  labctl replace turtle3 [step]",
                        "   1:02  No write is acknowledged.",
                        "   1:10  Writes are back after 8 s.",
                        "   6:40  Finished.");
    }

    @Test
    void whatWasTypedCannotSteerTheTerminal() {
        var steps = List.of(IncidentFixtures.step(0, "ctl put \033[2J\u202e " + "x".repeat(5_000)));
        var lines =
                new IncidentReport(IncidentFixtures.repaired(IncidentFixtures.ATTEMPT, List.of(), steps)).debrief(80);
        assertThat(String.join("\n", lines)).contains("?[2J?").doesNotContain("\033", "x".repeat(200));
    }
}
