package turtlelab.labctl.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.action.UpAction;
import turtlelab.labctl.render.ProgressReporter;

class MachineResetTest {
    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @Test
    void nodesAndFaultsAreGoneButNoMachineIsDestroyed(@TempDir Path folder) throws InterruptedException {
        var lab = TestLabs.live(TestLabs.onSharedAddress(3), driver, folder);
        var up = new UpAction(lab, ProgressReporter.silent(), Duration.ofSeconds(30));
        up.run();
        new FaultInjector(lab, ProgressReporter.silent()).addHidden(FaultSpec.parse("kill turtle2"));
        driver.acts.clear();

        new MachineReset(lab, ProgressReporter.silent()).run();

        assertThat(driver.running()).isEmpty();
        assertThat(driver.acts).noneMatch(it -> it.matches("(destroy|launch) .*"));
        assertThat(lab.spec().nodes()).noneMatch(lab::isProvisioned);
        assertThat(new FaultStore(lab.faultDaemon()).read().faults()).isEmpty();
        up.run();
        assertThat(driver.running()).hasSize(3);
    }
}
