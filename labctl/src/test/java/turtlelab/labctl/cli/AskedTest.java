package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.stage.Called;
import turtlelab.labctl.stage.RecordingDriver;

/**
 * Tests of labctl's version and help output.
 */
class AskedTest {

    @TempDir Path folder;
    @AutoClose private final RecordingDriver driver = new RecordingDriver();

    private Called labctl(String... words) {
        return Called.labctl(folder, driver, words);
    }

    @Test
    void theVersionIsToldToWhoeverAsks() {
        for (var word : List.of("version", "--version", "-V")) {
            var version = labctl(word);
            assertThat(version.exitCode()).isZero();
            assertThat(version.out()).matches("labctl \\S+\n");
        }
    }

    @Test
    void theHelpSaysFirstWhatItIsAbout() {
        var help = labctl("help").out().lines().limit(2).toList();
        assertThat(help.getFirst()).contains("etcd cluster");
        assertThat(help.getLast()).startsWith("A turtle is one node of it");
    }
}
