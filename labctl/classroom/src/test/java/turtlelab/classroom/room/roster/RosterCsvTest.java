package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RosterCsvTest {
    private final RosterFixture room = new RosterFixture(RosterStore.none());

    @Test
    void rowsAreOrderedBySeat() {
        room.at(room.join("Ada"), 2, false, 1, 150);
        room.at(room.join(""), 1, false, 4, 20);
        assertThat(RosterCsv.of(room.roster.rows()).split("\r\n", -1))
                .containsExactly(
                        "seat,name,lesson,step,minutes,attempts,hints,state,lab_seat,"
                                + "failing_check,finished,lessons,predictions,incidents",
                        "1,Ada,quorum,2,2,1,1,working,,,,\"quorum: step 2, attempts 1, hints 1\",,",
                        "2,,quorum,1,0,4,1,stuck,,,,\"quorum: step 1, attempts 4, hints 1\",,",
                        "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "=1+1 | '=1+1",
                "+1 | '+1",
                "-1 | '-1",
                "@A1 | '@A1",
                "a;=1 | \"a;'=1\"",
                "a, =1 | \"a,' =1\"",
                "a \"b\" | \"a \"\"b\"\"\"",
                "Anne-Marie | Anne-Marie"
            })
    void aNameIsOneCellAndNoFormula(String name, String cell) {
        room.at(room.join(name), 1, false, 0, 0);
        assertThat(RosterCsv.of(room.roster.rows())).contains("\n1," + cell + ",quorum,");
    }
}
