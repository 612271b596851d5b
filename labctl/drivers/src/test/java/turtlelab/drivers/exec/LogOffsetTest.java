package turtlelab.drivers.exec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogOffsetTest {

    @TempDir
    Path folder;

    private List<String> linesAfter(String before, String after) throws IOException {
        var log = Files.writeString(folder.resolve("log"), before);
        var mark = LogOffset.atEndOf(log);
        Files.writeString(log, after);
        return mark.linesAfter(after.lines().toList());
    }

    @Test
    void identicalLinesOfAnEarlierRunAreLeftOut() throws IOException {
        assertThat(linesAfter("a\nbad flag\n", "a\nbad flag\nbad flag\n")).containsExactly("bad flag");
    }

    @Test
    void aRunThatLoggedNothingHasNoLines() throws IOException {
        assertThat(linesAfter("a\n", "a\n")).isEmpty();
    }

    @Test
    void aTruncatedLogBelongsEntirelyToThisRun() throws IOException {
        assertThat(linesAfter("a long line\n", "b\nc\n")).containsExactly("b", "c");
    }

    @Test
    void aLogOnAnotherMachineIsShownAsItComes() {
        var mark = LogOffset.atEndOf(folder.resolve("elsewhere"));
        assertThat(mark.linesAfter(List.of("a", "b"))).containsExactly("a", "b");
    }
}
