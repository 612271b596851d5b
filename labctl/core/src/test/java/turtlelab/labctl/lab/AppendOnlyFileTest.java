package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AppendOnlyFileTest {
    record Entry(int number) {}

    @TempDir
    Path folder;

    private AppendOnlyFile file(long maxBytes) {
        return new AppendOnlyFile(folder.resolve("log"), maxBytes);
    }

    @Test
    void aTornLineCostsNeitherTheLinesBeforeItNorThoseAfterIt() throws IOException {
        var file = file(1000);
        Files.writeString(file.path(), "{\"number\":1}\n{\"numb");

        file.append("{\"number\":3}");

        assertThat(file.readJson(new JsonMapper(), Entry.class)).containsExactly(new Entry(1), new Entry(3));
    }

    @Test
    void aLineThatIsStillBeingWrittenIsNotRead() throws IOException {
        var file = file(1000);
        Files.writeString(file.path(), "put\nmember");

        assertThat(file.read(Optional::of)).containsExactly("put");
    }

    @Test
    void aFullFileTakesNoMoreLines() {
        var file = file(4);
        List.of("a", "b", "c").forEach(file::append);

        assertThat(file.read(Optional::of)).containsExactly("a", "b");
        assertThat(file.isFull()).isTrue();
    }

    @Test
    void aLogThatWasDeletedStaysOff() {
        var file = file(1000);
        file.appendIfPresent("a");
        assertThat(file.exists()).isFalse();

        file.append("b");
        file.appendIfPresent("c");
        assertThat(file.read(Optional::of)).containsExactly("b", "c");
    }
}
