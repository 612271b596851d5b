package turtlelab.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.checker.fixture.EpisodeGenerator;

class HistoryFileTest {
    private final List<HistoryLine> written = new ArrayList<>();
    private Path file;
    private List<String> text;

    @BeforeEach
    void write(@TempDir Path folder) throws IOException {
        file = folder.resolve("h.jsonl");
        try (var history = new HistoryWriter(file)) {
            EpisodeGenerator.generate(1).forEach(history.andThen(written::add));
        }
        text = new ArrayList<>(Files.readAllLines(file));
    }

    private List<HistoryLine> read() throws IOException {
        var lines = new ArrayList<HistoryLine>();
        new HistoryFile(Files.write(file, text)).read((_, _) -> true, (line, _) -> lines.add(line));
        return lines;
    }

    @Test
    void whatWasWrittenIsRead() throws Exception {
        assertThat(read()).isEqualTo(written);
    }

    @Test
    void shortWatchesAreReadWithTheOperations() throws Exception {
        var lines = new ArrayList<HistoryLine>();
        new HistoryFile(file).read((_, isOperation) -> isOperation, (line, _) -> lines.add(line));
        assertThat(lines)
                .hasOnlyElementsOfTypes(HistoryLine.Operation.class, HistoryLine.Watch.class)
                .hasAtLeastOneElementOfType(HistoryLine.Watch.class);
    }

    @Test
    void aFileSavedOnWindowsIsRead() throws Exception {
        text.replaceAll(it -> it + "\r");
        text.set(0, "\uFEFF" + text.getFirst());
        text.add("");
        assertThat(read()).isEqualTo(written);
    }

    @Test
    void anEditedLineIsNamed() {
        text.set(6, text.get(6).replace("turtle", "tuttle"));
        assertThatThrownBy(this::read).hasMessageContaining("h.jsonl:7: this line was changed");
    }

    @Test
    void thePositionOfAMissingLineIsNamed() {
        text.remove(6);
        assertThatThrownBy(this::read).hasMessageContaining("h.jsonl:7: this line was changed");
    }

    @Test
    void aHistoryWithoutItsEndIsRefused() {
        text = text.subList(0, 20);
        assertThatThrownBy(this::read).hasMessageContaining("h.jsonl:21: the history is truncated");
    }

    @Test
    void aFileOfAnotherFormatIsRejected() {
        text = List.of("nodes: 3");
        assertThatThrownBy(this::read).hasMessageContaining("h.jsonl:1: not a history");
    }

    @Test
    void aHistoryIsNeverOverwritten() {
        assertThatThrownBy(() -> new HistoryWriter(file)).isInstanceOf(FileAlreadyExistsException.class);
    }
}
