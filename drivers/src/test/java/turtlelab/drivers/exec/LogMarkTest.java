package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogMarkTest {

    @TempDir Path folder;

    private List<String> behind(String before, String after) throws IOException {
        var log = Files.writeString(folder.resolve("log"), before);
        var mark = LogMark.atEndOf(log);
        Files.writeString(log, after);
        return mark.behind(after.lines().toList());
    }

    @Test
    void linesOfAnEarlierRunAreLeftOutThoughTheySayTheSame() throws IOException {
        assertThat(behind("a\nbad flag\n", "a\nbad flag\nbad flag\n")).containsExactly("bad flag");
    }

    @Test
    void aRunThatSaidNothingHasNoLines() throws IOException {
        assertThat(behind("a\n", "a\n")).isEmpty();
    }

    @Test
    void aLogThatWasBegunAnewIsWhollyOfThisRun() throws IOException {
        assertThat(behind("a long line\n", "b\nc\n")).containsExactly("b", "c");
    }

    @Test
    void aLogOnAnotherMachineIsShownAsItComes() {
        var mark = LogMark.atEndOf(folder.resolve("elsewhere"));
        assertThat(mark.behind(List.of("a", "b"))).containsExactly("a", "b");
    }
}
