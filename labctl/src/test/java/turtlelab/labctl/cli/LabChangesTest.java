package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests that a command names the folder of a lab that it changes from elsewhere. */
class LabChangesTest {

    @TempDir
    Path folder;

    @TempDir
    Path elsewhere;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, 1);
        var up = LabctlRun.labctl(folder, driver, "up");
        assertThat(up.exitCode()).isZero();
        assertThat(up.err()).doesNotContain("Using the lab");
    }

    private String runBelow(String line) throws IOException {
        return LabctlRun.labctl(Files.createDirectories(folder.resolve("below")), driver, line.split(" ", -1))
                .err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "down", "kill turtle1", "fault heal --all", "config --reset name"})
    void aChangeNamesTheFolderFirst(String line) throws IOException {
        assertThat(runBelow(line)).startsWith("Using the lab in " + folder + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "config", "fault list", "down --help"})
    void aReadDoesNot(String line) throws IOException {
        assertThat(runBelow(line)).isEmpty();
    }

    @Test
    void aLabFromTheEnvironmentIsNamedAndOneFromTheCommandLineIsNot() {
        assertThat(LabctlRun.labctl(elsewhere, driver, Map.of("LAB_DIR", folder.toString()), "stop")
                        .err())
                .startsWith("Using the lab in " + folder);
        assertThat(LabctlRun.labctl(elsewhere, driver, "stop", "--lab", folder.toString())
                        .err())
                .doesNotContain("Using the lab");
    }
}
