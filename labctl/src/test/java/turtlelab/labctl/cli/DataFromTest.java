package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

class DataFromTest {
    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    @Test
    void aRefusedDirectoryLeavesTheNodesAlone() throws IOException {
        TestLabs.writeFile(folder, 3);
        Files.createDirectories(folder.resolve("restored/member"));
        assertThat(labctl("up").exitCode()).isZero();
        driver.acts.clear();

        assertThat(labctl("start --data-from restored").err()).contains("name one node");
        assertThat(labctl("start turtle1 --data-from missing").err()).contains("not a data dir");
        assertThat(labctl("start turtle1 --data-from restored").err()).contains("stop it first");
        assertThat(driver.acts).isEmpty();
    }
}
