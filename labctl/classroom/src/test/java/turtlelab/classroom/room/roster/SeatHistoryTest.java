package turtlelab.classroom.room.roster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.classroom.room.message.SeatDetails;
import turtlelab.classroom.room.message.SeatDetails.IncidentResult;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.roster.PredictionTally.Answer;
import turtlelab.common.base.Json;

/** What a room collects from the details of its seats' reports. */
class SeatHistoryTest {
    private final RosterFixture room = new RosterFixture(RosterStore.none());
    private final String ada = room.join("Ada");

    private void report(String token, String lesson, SeatDetails details) {
        room.pass(Duration.ofSeconds(1));
        room.roster.report(token, new SeatMessage.At(lesson, 1, false, 2, 0, 0, "1", details));
    }

    private static SeatDetails predicting(int answer) {
        return new SeatDetails(0, "No leader.", answer, List.of("intro"), List.of());
    }

    private static SeatDetails incident(long began, String state, int points) {
        var result = new IncidentResult(began, "molasses", state, points, 3);
        return new SeatDetails(0, "", 0, List.of(), List.of(result));
    }

    @Test
    void aParticipantInAnIncidentIsWorkingAndHasNoLessonToReset() {
        report(ada, "", incident(1, "open", 95));
        assertThat(room.first().state()).isEqualTo(RosterRow.State.WORKING);
        assertThatThrownBy(() -> room.roster.reset(1)).hasMessageContaining("not started a lesson");

        report(ada, "", incident(1, "repaired", 90));
        assertThat(room.first().state()).isEqualTo(RosterRow.State.DONE);
    }

    @Test
    void eachSeatCountsOnceInATallyEvenAfterItMovesOn() {
        report(ada, "quorum", predicting(1));
        report(ada, "quorum", predicting(2));
        report(ada, "own", predicting(1));
        report(room.join("Bob"), "quorum", predicting(2));

        assertThat(room.roster.predictions())
                .extracting(PredictionTally::answers)
                .containsExactly(
                        List.of(new Answer("answer 1", 1, false)),
                        List.of(new Answer("one", 0, false), new Answer("two", 2, true)));
    }

    @Test
    void theCsvKeepsEarlierLessonsAndIncidents() {
        report(ada, "quorum", predicting(2));
        report(ada, "", incident(1, "open", 100));
        report(ada, "", incident(1, "given-up", 0));
        report(ada, "", incident(2, "repaired", 90));
        report(ada, "own", predicting(0));

        assertThat(RosterCsv.of(room.roster.rows()))
                .contains(
                        ",No leader.,intro,",
                        "quorum: step 1, attempts 2, hints 0; own:",
                        ",quorum step 1: 2,",
                        "\"molasses: given-up, 0 points, 3 min; molasses: repaired, 90 points");
    }

    @Test
    void theHistoryIsBounded() {
        IntStream.rangeClosed(0, SeatHistory.MAX_ITEMS).forEach(it -> report(ada, "l" + it, predicting(1)));

        assertThat(room.first().history().lessons()).hasSize(SeatHistory.MAX_ITEMS);
    }

    @Test
    void longDetailsStillFitIntoAMessage() {
        var lessons = IntStream.range(0, 999).mapToObj(it -> "lesson-" + it).toList();
        var details = new SeatDetails(0, "\033🐢".repeat(999), 1, lessons, List.of());

        assertThat(Json.write(SeatMessage.At.nothing("1").with(details)).getBytes(UTF_8))
                .hasSizeLessThan(SeatMessage.MAX_BYTES);
        assertThat(details.finished()).endsWith("lesson-998");
        assertThat(details.failingCheck()).doesNotContain("\033");
    }

    @Test
    void aTallyStaysAfterTheLastSeatHasLeftItsLesson() {
        report(ada, "quorum", predicting(1));
        report(ada, "locks", predicting(1));
        report(ada, "own", predicting(1));

        assertThat(room.roster.predictions())
                .extracting(PredictionTally::lesson)
                .containsExactly("own", "locks", "quorum");
    }

    @Test
    void aSeatAtADeadEndIsStuckUntilItLeavesIt() {
        report(ada, "quorum", new SeatDetails(0, "Time was resumed.", 0, List.of(), List.of(), "", true, List.of()));
        assertThat(room.first().state()).isEqualTo(RosterRow.State.STUCK);

        report(ada, "quorum", predicting(0));
        assertThat(room.first().state()).isEqualTo(RosterRow.State.WORKING);
    }
}
