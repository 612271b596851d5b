package turtlelab.labctl.teach.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.slowmotion.Move;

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
        assertThat(UndoPlan.of(parse(moves)).orElseThrow().kept()).hasSize(kept);
    }

    @Test
    void goingToTheNextStepIsNoMove() {
        assertThat(UndoPlan.of(parse("STEP STEP"))).isEmpty();
    }

    @Test
    void aFullLogIsNotTakenForAnEmptyOne(@TempDir Path directory) throws IOException {
        var folder = new LabFolder(directory);
        assertThatThrownBy(() -> UndoPlan.require(folder)).hasMessageContaining("no move to undo");
        Files.createDirectories(folder.moves().getParent());
        Files.writeString(folder.moves(), " ".repeat(2 << 20));
        assertThatThrownBy(() -> UndoPlan.require(folder)).hasMessageContaining("too many moves");
    }
}
