package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;

/** Tests of labctl's version and help output. */
class VersionAndHelpTest {

    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void theVersionIsPrinted() {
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
