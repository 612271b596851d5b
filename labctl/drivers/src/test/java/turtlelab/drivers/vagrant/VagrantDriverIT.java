package turtlelab.drivers.vagrant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.TestTimeouts;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.SshShell;
import turtlelab.drivers.machine.SystemdUnit;

/** Tests that need no machine; {@code .ci/virtualbox} and {@code .ci/vm} create real ones. */
class VagrantDriverIT {

    private static final NodeSpec TWO = new NodeSpec("turtle2", "127.0.0.13", "10.232.7.3");
    private static final String STAT = "417 (java) T 1 417 417 0 -1 4194560" + " 7".repeat(13);
    private static final String CONFIG = """
            Host turtle1
              HostName 127.0.0.1
              Port 2222

            Host turtle2
              HostName 192.0.2.7
              User vagrant
            """;

    @TempDir
    Path state;

    @Test
    void theDaemonIsParsedFromTheProbeOutput() {
        assertThat(SystemdUnit.parse(STAT + " 99\nVmRSS:\t  2048 kB\n"))
                .contains(new NodeProcess(417, true, 2048 * 1024));
    }

    @ParameterizedTest
    @CsvSource({"S, t, true", "S, S, false", "R, t, false"})
    void aTracedDaemonIsPausedOnlyIfAllThreadsAreStoppedAndItsTracerSleeps(
            String tracer, String otherThread, boolean paused) {
        var line = STAT.replace(" T ", " %s ") + " 99\n";
        var probe = (line + "VmRSS: 1 kB\n" + line.repeat(3)).formatted("t", tracer, "t", otherThread);

        assertThat(SystemdUnit.parse(probe)).contains(new NodeProcess(417, paused, 1024, true));
    }

    @Test
    void aMachineWhoseUnitDoesNotRunHasNoDaemon() {
        assertThat(SystemdUnit.parse("")).isEmpty();
        assertThat(SystemdUnit.parse(STAT + " 99\n")).isEmpty();
    }

    @Test
    void eachHostHasItsOwnSshConfigEntry() {
        assertThat(SshConfig.parse(CONFIG, "turtle2").hostName()).isEqualTo("192.0.2.7");
        assertThat(SshConfig.parse(CONFIG, "turtle1").isForwarded()).isTrue();
        assertThat(SshConfig.parse(CONFIG, "turtle2").isForwarded()).isFalse();
        assertThat(SshConfig.parse(CONFIG, "turtle3").isEmpty()).isTrue();
    }

    @Test
    void aNodeOnANetworkThatThisMachineIsNotOnIsReachedByItsForwardedPort() throws IOException {
        Files.writeString(state.resolve("ssh-config"), CONFIG);
        assertThat(new VagrantDriver(state).endpoint(TWO, 2379)).isEqualTo("127.0.0.1:23793");
        assertThat(new VagrantDriver(state).endpoint(TWO, 12379)).isEqualTo("127.0.0.1:50003");
    }

    @Test
    void externallyCreatedMachinesAreFound() throws IOException {
        var lab = state.resolve(".lab");
        assertThat(new VagrantDriver(lab).hasExternalNodes()).isFalse();
        var machine = state.resolve(".vagrant/machines/turtle1/libvirt");
        Files.createDirectories(machine);
        Files.writeString(machine.resolve("id"), "1");
        assertThat(new VagrantDriver(lab).hasExternalNodes()).isTrue();
    }

    @Test
    void aPortThatVagrantHasMovedIsReachedWhereItIs() throws IOException {
        var machine = Files.createDirectories(state.resolve(".vagrant/machines/turtle2/virtualbox"));
        Files.writeString(machine.resolve("id"), "1");
        Files.writeString(machine.resolve("endpoints.json"), "{\"2380\":\"127.0.0.1:2201\"}");
        assertThat(new VagrantDriver(state.resolve(".lab")).endpoint(TWO, 2380)).isEqualTo("127.0.0.1:2201");
    }

    @Test
    void openSshReadsAPathWithSpacesQuotesAndPercentSignsUnchanged() {
        assumeTrue(HostTools.findMissing(System.getenv(), "ssh").isEmpty(), "needs OpenSSH");
        var path = Path.of("/my \"lab\"/100%/socket");
        var print = ShellCommand.of("ssh", "-G", "-F/dev/null", SshShell.pathOption("ControlPath", path), "host");
        assertThat(new LocalShell(TestTimeouts.ofSeconds(20)).expect(print).lines())
                .contains("controlpath " + path);
    }
}
