package turtlelab.classroom.room.roll;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvTest {
    private final Classroom room = new Classroom(Store.none());

    @Test
    void seatsStandInTheirOwnOrder() {
        room.at(room.join("Ada"), 2, false, 1, 150);
        room.at(room.join(""), 1, false, 4, 20);
        assertThat(Csv.of(room.roll.rows()).split("\r\n", -1))
                .containsExactly(
                        "seat,name,lesson,step,minutes,attempts,hints",
                        "1,Ada,quorum,2,2,1,1",
                        "2,,quorum,1,0,4,1",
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
        assertThat(Csv.of(room.roll.rows())).contains("\n1," + cell + ",quorum,");
    }
}
