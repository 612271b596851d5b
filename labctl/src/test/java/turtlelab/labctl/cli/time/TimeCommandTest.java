package turtlelab.labctl.cli.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;

/** Tests of what {@code labctl time} refuses, and of other commands in a slowed lab. */
class TimeCommandTest {
    @TempDir
    Path folder;

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, 1);
        assertThat(labctl("up").exitCode()).isZero();
    }

    private LabctlRun labctl(String line) {
        return LabctlRun.labctl(folder, driver, line.split(" ", -1));
    }

    private void slow(ClockSpeed clockSpeed) throws IOException {
        var daemonProcess = new FaultDaemonProcess(new LabFolder(folder.resolve(".lab")));
        Files.createDirectories(daemonProcess.path());
        daemonProcess.clock().set(clockSpeed, Duration.ZERO);
    }

    @Test
    void invalidRequestsAreRefusedWithTheFix() {
        assertRefused("time tenth", 2, "Only turtled can be slowed down");
        assertRefused("time next", 2, "run `labctl time manual`");
        assertRefused("time go", 2, "run `labctl time manual`");
        assertRefused("time slow", 1, "use normal, 0.1x, 0.01x, manual, next, deliver, drop or timeout");
        assertRefused("time timeout", 1, "name the node");
        assertRefused("time timeout turtle1", 2, "Only turtled");
        assertRefused("time deliver --kind votes", 1, "use one of pre-vote,");
        assertRefused("time deliver --to turtle9", 1, "its nodes are turtle1");
        assertRefused("time drop 3 --all", 1, "not both");
        assertRefused("time next --all", 1, "select messages");
        assertRefused("time lose", 1, "`labctl time` lists them");
        assertRefused("time go x", 1, "x is not a message number");
        assertRefused("time full 3", 1, "takes no number");
        assertThat(labctl("time full").exitCode()).isZero();
        assertThat(labctl("time --json").out()).contains("\"changeable\" : false");
    }

    @Test
    void aSlowedLabSaysSoAndIsNeitherMeasuredNorGivenMembers() throws IOException {
        assertThat(labctl("status").out()).doesNotContain("Time");
        slow(ClockSpeed.HUNDREDTH);
        assertThat(labctl("status").out()).contains("Time runs at a hundredth");
        assertThat(labctl("status --json").out()).contains("\"time\" : \"hundredth\"");
        for (var verb : List.of("bench", "compare add", "check --for 1s", "add", "replace turtle1")) {
            assertRefused(verb, 2, "run `labctl time normal` first");
        }
    }

    private void assertRefused(String line, int exitCode, String message) {
        var labctlRun = labctl(line);
        assertThat(labctlRun.err()).as(line).contains(message);
        assertThat(labctlRun.exitCode()).as(line).isEqualTo(exitCode);
    }
}
