package turtlelab.classroom.room.roster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.lesson.StepResult;
import turtlelab.classroom.room.message.SeatMessage;

class StepsCsvTest {
    private static final LessonOutline QUORUM = new LessonOutline(
            5, 2, Map.of(1, new LessonOutline.Question("Two die, and?", List.of("yes", "no"), 2)), Map.of(2, "Who?"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
            quorum | 1 | true  | 2 | NONE  | 0 | false | quorum,1,yes,"Two die, and?",no,right,,,0,no
            quorum | 1 | false | 1 | NONE  | 2 | true  | quorum,1,no,"Two die, and?",yes,wrong,,,2,yes
            quorum | 1 | true  | 0 | NONE  | 0 | false | quorum,1,yes,"Two die, and?",,,,,0,no
            quorum | 2 | true  | 0 | WRONG | 1 | false | quorum,2,yes,,,,Who?,wrong,1,no
            ours   | 1 | true  | 3 | RIGHT | 0 | false | ours,1,yes,,answer 3,unknown,,right,0,no
            """)
    void aStepIsOneLine(
            String lesson,
            int step,
            boolean done,
            int chosen,
            StepResult.Grade answer,
            int hints,
            boolean solved,
            String line) {
        var steps = List.of(new StepResult(lesson, step, done, chosen, answer, hints, solved));
        var seat = new SeatRecord(
                7, "=Ada", "", SeatMessage.At.nothing(""), 0, 0, SeatRecord.Hand.DOWN, "", new SeatHistory(), steps);

        assertThat(StepsCsv.of(List.of(seat), Map.of("quorum", QUORUM)).lines().skip(1))
                .containsExactly("7,'=Ada," + line);
    }
}
