package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ProgressReporter;

/** Tests an {@code up} that fails while creating nodes. */
class UpActionTest {

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();
    private LiveLab lab;

    @BeforeEach
    void open() {
        lab = TestLabs.live(TestLabs.onSharedAddress(3), driver, folder);
        driver.placeless.add("turtle2");
    }

    @AfterEach
    void end() {
        driver.close();
    }

    private void assertFails() {
        assertThatThrownBy(() -> new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5)).run())
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("no room");
        assertThat(driver.running()).isEmpty();
    }

    @Test
    void leavesNothingThatWasNotThereBefore() {
        assertFails();
        assertThat(driver.acts).contains("create turtle1", "destroy turtle1", "destroy turtle3");
        assertThat(lab.folder().path()).doesNotExist();
    }

    @Test
    void leavesWhatWasThereBefore() throws IOException {
        Files.createDirectories(lab.folder().path());
        assertFails();
        assertThat(driver.acts).noneMatch(act -> act.startsWith("destroy"));
        assertThat(lab.folder().recorded()).isPresent();
    }

    @Test
    void leavesPartlyCreatedMachinesToTheNextRun() {
        driver.findsNodes = true;
        assertFails();
        assertThat(driver.acts).noneMatch(act -> act.startsWith("destroy"));
        assertThat(lab.folder().recorded()).isPresent();
    }
}
