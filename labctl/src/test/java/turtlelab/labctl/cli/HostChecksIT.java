package turtlelab.labctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/** Tests of the commands that inspect the ports and programs of the host, which can take child processes. */
class HostChecksIT {

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    @AutoClose
    private final RecordingDriver driver = new RecordingDriver();

    @BeforeEach
    void writeLabFile() throws IOException {
        TestLabs.writeFile(folder, network, 3);
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, args);
    }

    @Test
    void upRunsPreflightChecksBeforeCreatingAnything() throws IOException {
        try (var _ = new ServerSocket(2379, 1, InetAddress.ofLiteral(network.address(3)))) {
            var up = labctl("up");
            assertThat(up.exitCode()).isEqualTo(2);
            assertThat(up.err())
                    .startsWith("labctl: nothing was started:\n")
                    .contains("  turtle2: " + network.address(3) + ":2379 is held by process ")
                    .contains("fix: stop it (kill " + ProcessHandle.current().pid() + ")");
            assertThat(driver.acts).isEmpty();
            assertThat(folder.resolve(".lab")).doesNotExist();
        }
        assertThat(labctl("up").exitCode()).isZero();
    }

    @Test
    void restartStopsNothingThatCouldNotStartAgain() throws IOException {
        labctl("up");
        labctl("stop", "turtle2");
        try (var _ = new ServerSocket(2379, 1, InetAddress.ofLiteral(network.address(3)))) {
            assertThat(labctl("restart").err()).contains("turtle2: " + network.address(3) + ":2379 is held by");
            assertThat(driver.running()).hasSize(2);
        }
    }

    @Test
    void theDoctorsFindingsComeAsJsonToo() {
        assertThat(labctl("doctor", "--json", "--driver", "local").out())
                .startsWith("[{\"level\":\"")
                .contains("\",\"what\":\"")
                .contains("\",\"cure\":\"")
                .endsWith("\"}]\n");
    }

    @Test
    void ctlConnectsToTheLabUnlessEndpointsAreGiven() {
        assertThat(ctl("get", "-q", "one")).contains("127.0.0.1:2379");
        labctl("up");
        assertThat(ctl("get", "-q", "one"))
                .contains(network.address(2) + ":2379")
                .contains(network.address(4) + ":2379");
        assertThat(ctl("get", "-q", "one", "--", "-C")).contains(network.address(2) + ":2379");
        assertThat(ctl("-C=http://" + network.address(9) + ":1", "get", "-q", "one"))
                .contains(network.address(9) + ":1")
                .doesNotContain(network.address(2));
    }

    private String ctl(String... args) {
        var all = new ArrayList<>(List.of("ctl", "--debug", "--no-sync", "--timeout=60s", "--total-timeout=60s"));
        all.addAll(List.of(args));
        return labctl(all.toArray(String[]::new)).err();
    }

    @Test
    void startReportsAPortInUseBeforeAnythingStarts() throws IOException {
        labctl("up");
        labctl("stop");
        try (var _ = new ServerSocket(2380, 1, InetAddress.ofLiteral(network.address(3)))) {
            assertThat(labctl("start").err()).contains("turtle2: " + network.address(3) + ":2380 is held by process");
            assertThat(driver.running()).isEmpty();
            assertThat(labctl("start", "turtle1", "turtle3").exitCode()).isZero();
        }
    }
}
