package turtlelab.classroom.lesson.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.classroom.slowmotion.Move;

class UndoPlanTest {
    /** A move that continues a command begins with a plus. */
    private static List<Move> parse(String kinds) {
        return Stream.of(kinds.split(" ", -1))
                .map(it -> new Move(Move.Kind.valueOf(it.replace("+", "")), List.of(), Map.of(), it.startsWith("+")))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "DROP, 0",
        "DROP DELIVER +DELIVER +DELIVER, 1",
        "DROP STEP DELIVER STEP END, 2",
        "DROP RESUME COMMAND RESUME, 1"
    })
    void theLastCommandIsTakenBackWhole(String moves, int kept) {
        assertThat(UndoPlan.ofLastCommand(parse(moves)).orElseThrow().kept()).hasSize(kept);
    }

    @Test
    void goingToTheNextStepIsNoMove() {
        assertThat(UndoPlan.ofLastCommand(parse("STEP STEP"))).isEmpty();
    }

    @Test
    void aFullLogIsNotTakenForAnEmptyOne() {
        assertThatThrownBy(() -> MoveHistory.NONE.planUndo(OptionalInt.empty()))
                .hasMessageContaining("no move to undo");
        assertThatThrownBy(() -> MoveHistory.TOO_LONG.planUndo(OptionalInt.empty()))
                .hasMessageContaining("too many moves");
    }
}
