package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.room.message.SeatMessage;

class RosterRowTest {
    private final RosterFixture room = new RosterFixture(RosterStore.none());
    private final String ada = room.join("Ada");

    @ParameterizedTest
    @CsvSource({
        "1, false, 2, 599, WORKING",
        "1, false, 2, 600, STUCK",
        "1, false, 3, 10, STUCK",
        "1, true, 9, 10, WORKING",
        "2, true, 9, 600, STUCK",
        "3, true, 9, 9000, DONE"
    })
    void stuckIsTwiceTheLessonsTimeOrThreeFailedChecks(
            int step, boolean met, int attempts, int seconds, RosterRow.State state) {
        room.at(ada, step, met, attempts, seconds);
        assertThat(room.first().state()).isEqualTo(state);
    }

    @Test
    void checksOfEarlierStepsDoNotCountAsFailedInARow() {
        room.at(ada, 1, false, 4, 10);
        room.at(ada, 2, false, 5, 1);
        room.at(ada, 2, false, 7, 9);
        assertThat(room.first().state()).isEqualTo(RosterRow.State.WORKING);

        room.at(ada, 2, false, 8, 12);
        assertThat(room.first().remark()).isEqualTo("3 failed checks in a row");

        room.at(ada, 1, false, 0, 0);
        assertThat(room.first().state()).isEqualTo(RosterRow.State.WORKING);
    }

    @Test
    void handsComeFirstByTheirTurnThenWhoIsStuckLongest() {
        room.pass(Duration.ofSeconds(21));
        room.at(room.join("works"), 1, false, 0, 500);
        room.at(room.join("stuck"), 1, false, 3, 20);
        room.at(room.join("long"), 1, false, 0, 900);
        var late = room.join("late");
        var early = room.join("early");
        room.roster.help(early, new SeatMessage.Help(true, ""));
        room.pass(Duration.ofSeconds(2));
        room.roster.help(late, new SeatMessage.Help(true, ""));
        room.roster.help(early, new SeatMessage.Help(true, "another question"));

        assertThat(room.roster.rows())
                .extracting(RosterRow::name)
                .containsExactly("early", "late", "long", "stuck", "works", "Ada");
        assertThat(room.roster.rows().getLast().state()).isEqualTo(RosterRow.State.AWAY);
    }

    @Test
    void noTextOfASeatCanSteerATerminal() {
        var bad = "a\033[2J\n" + Character.toString(0x202e) + "b";
        var token = room.join(bad);
        room.roster.report(token, new SeatMessage.At(bad, 1, false, 0, 0, 0, bad));
        room.roster.help(token, new SeatMessage.Help(true, bad));
        var row = room.first();
        assertThat(List.of(row.name(), row.lesson(), row.version(), row.question()))
                .containsOnly("a\\u001b[2J\\u000a\\u202eb");
    }
}
