package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

class NodeLogTest {
    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @Test
    void aLogThatCannotBeReadIsAnErrorOnceTheNodeHasRun(@TempDir Path folder) throws InterruptedException {
        var lab = TestLabs.live(TestLabs.onSharedAddress(1), driver, folder);
        var log = new NodeLog(lab, lab.spec().node("turtle1"));
        driver.unreadable.add("turtle1");
        assertThat(log.readLast(5)).isEmpty();

        new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(5)).run();

        assertThatThrownBy(() -> log.readLast(5)).hasMessageMatching(".*turtle1 cannot be read.*output error");
        assertThat(log.findLast(5)).isEmpty();
    }
}
