package turtlelab.labctl.cli.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

class ForceNewClusterTest {
    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, 3);
        assertThat(labctl("up").exitCode()).isZero();
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    @Test
    void itIsRefusedWhileAnotherNodeRunsAndForSeveral() {
        labctl("kill turtle1 turtle2");
        assertThat(labctl("start turtle1 --force-new-cluster").err()).contains("stop turtle3");
        assertThat(labctl("start --force-new-cluster").err()).contains("is for one node");
    }

    @Test
    void theFlagDoesNotStayEvenWhenTheStartFails() {
        labctl("stop");
        var before = labctl("config turtle1").out();
        driver.dying.add("turtle1");
        assertThat(labctl("start turtle1 --force-new-cluster").err()).contains("died");
        assertThat(labctl("config turtle1").out()).isEqualTo(before).contains("ETCD_NAME");
    }
}
