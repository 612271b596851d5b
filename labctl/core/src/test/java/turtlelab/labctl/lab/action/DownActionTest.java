package turtlelab.labctl.lab.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.RecordedProgress;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Signal;
import turtlelab.labctl.render.ProgressReporter;

class DownActionTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @TempDir
    Path folder;

    private final RecordingDriver driver = new RecordingDriver();
    private final RecordedProgress progress = new RecordedProgress();
    private LiveLab lab;

    @BeforeEach
    void createLab() throws InterruptedException {
        lab = TestLabs.live(TestLabs.onSharedAddress(3), driver, folder);
        new UpAction(lab, ProgressReporter.silent(), TIMEOUT).run();
    }

    @AfterEach
    void end() {
        driver.close();
    }

    @Test
    void itReportsOnlyTheStepsOfEachNode() throws InterruptedException {
        lab.signal(lab.spec().node("turtle2"), Signal.KILL);
        driver.ignoringSigterm.add("turtle3");
        new DownAction(lab, progress, TIMEOUT).run();
        assertThat(progress.of("turtle1")).containsExactly("stopping", "stopped", "removed");
        assertThat(progress.of("turtle2")).containsExactly("not running", "removed");
        assertThat(progress.of("turtle3")).containsExactly("stopping", "still running", "killed", "removed");
    }
}
