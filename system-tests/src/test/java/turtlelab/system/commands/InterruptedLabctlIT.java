package turtlelab.system.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.DownAction;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ProgressReporter;

/** Tests that interrupt or kill labctl mid-operation, using idle stub daemons. */
@EnabledOnOs(OS.LINUX)
class InterruptedLabctlIT {

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(30);

    private static final String LAB = """
            engine: etcd
            nodes:
              - { name: turtle1, local: NETWORK.2, vm: 10.0.0.2 }
              - { name: turtle2, local: NETWORK.3, vm: 10.0.0.3 }
              - { name: turtle3, local: NETWORK.4, vm: 10.0.0.4 }
            """;

    /**
     * Restores SIGINT in case the test runner ignores it: Java leaves an ignored signal ignored.
     */
    private static final List<String> ENABLE_SIGINT = List.of("/usr/bin/env", "--default-signal=INT");

    private static final String REPORTS_VERSION =
            "#!/bin/sh\n[ \"$1\" != --version ] || exec echo 'etcd Version: 3.4.23'\n";

    /** A daemon that ignores SIGTERM, so that stopping it blocks. */
    private static final String IGNORES_SIGTERM = "trap '' TERM\nexec sleep 300\n";

    private static final String EXITS_ON_SIGTERM = "exec sleep 300\n";

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private Path state;
    private Path output;

    @BeforeEach
    void writeLabFile() throws IOException {
        Files.writeString(folder.resolve("lab.yaml"), LAB.replace("NETWORK", network.prefix()));
        state = folder.resolve(".lab");
        output = folder.resolve("said");
        Files.createDirectory(folder.resolve("bin"));
        daemonIs(IGNORES_SIGTERM);
    }

    private void daemonIs(String script) throws IOException {
        var daemon = Files.writeString(folder.resolve("bin/etcd"), REPORTS_VERSION + script);
        Files.setPosixFilePermissions(daemon, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void killDaemons() {
        daemons().forEach(ProcessHandle::destroyForcibly);
    }

    private Process labctl(String... words) throws IOException {
        var command = new ArrayList<>(ENABLE_SIGINT);
        command.add(BuiltPrograms.program("labctl/bin/labctl").toString());
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("PATH", folder.resolve("bin") + ":/usr/bin:/bin");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder);
        return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    }

    private void awaitOutput(String words) {
        eventually("labctl prints " + words, () -> Files.readString(output), it -> it.contains(words));
    }

    private static int awaitExit(Process labctl) throws InterruptedException {
        assertThat(labctl.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return labctl.exitValue();
    }

    /** The running processes whose data directory is in this test's directory. */
    private List<ProcessHandle> daemons() {
        return ProcessHandle.allProcesses().filter(this::isOurs).toList();
    }

    /** A process that is still being spawned has its variables, but not yet its trap. */
    private void awaitThreeDaemons() {
        eventually(
                "three daemons run",
                () -> daemons().stream().filter(InterruptedLabctlIT::isSleeping).count(),
                it -> it == 3);
    }

    private static boolean isSleeping(ProcessHandle process) {
        return process.info()
                .arguments()
                .filter(it -> List.of(it).contains("300"))
                .isPresent();
    }

    private boolean isOurs(ProcessHandle process) {
        try {
            var environment = Path.of("/proc", "" + process.pid(), "environ");
            return Files.readString(environment, ISO_8859_1).contains("ETCD_DATA_DIR=" + folder);
        } catch (IOException _) { // it has exited, or is not readable
            return false;
        }
    }

    private static void ctrlC(Process labctl) throws Exception {
        var kill = new ProcessBuilder("/bin/sh", "-c", "kill -INT " + labctl.pid());
        assertThat(kill.inheritIO().start().waitFor()).isZero();
    }

    /** Returns the final output. */
    private String interruptedOutput(Process labctl) throws Exception {
        ctrlC(labctl);
        assertThat(awaitExit(labctl)).isEqualTo(130);
        return Files.readString(output).lines().toList().getLast();
    }

    private List<Path> labsOfTheBench() throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(it -> it.getFileName().toString().startsWith(TemporaryLab.FOLDER_PREFIX))
                    .map(it -> it.resolve(".lab"))
                    .toList();
        }
    }

    /** Runs a second labctl, which finds what the first has left. */
    private void down() throws InterruptedException {
        var left = new LabFolder(state);
        var lab = LiveLab.on(left.recorded().orElseThrow(), left);
        new DownAction(lab, ProgressReporter.silent(), Duration.ofMillis(100)).run();
        assertThat(state).doesNotExist();
        assertThat(daemons()).isEmpty();
    }

    @Test
    void downCleansUpAfterAnInterruptedUp() throws Exception {
        var up = labctl("up");
        eventually("the lab is recorded", () -> Files.exists(state.resolve("lab.json")));
        up.destroy();
        assertThat(awaitExit(up)).isEqualTo(143);
        down();
    }

    @Test
    void downCleansUpAfterAKilledUpAndAKilledDown() throws Exception {
        var up = labctl("up");
        awaitThreeDaemons();
        up.destroyForcibly();
        awaitExit(up);

        var down = labctl("down", "--timeout", "300");
        awaitOutput("stopping");
        down.destroyForcibly();
        awaitExit(down);
        assertThat(daemons()).hasSize(3);

        down();
    }

    @Test
    void ctrlCPrintsHowToResume() throws Exception {
        var up = labctl("up");
        awaitThreeDaemons();
        assertThat(interruptedOutput(up)).startsWith("labctl: interrupted. Progress is recorded");

        var start = labctl("start");
        awaitOutput("running already");
        assertThat(interruptedOutput(start)).startsWith("labctl: interrupted. Started nodes keep running");

        var down = labctl("down", "--timeout", "300");
        for (int number = 1; number <= 3; number++) {
            var stopping = "turtle" + number + ": stopping";
            awaitOutput(stopping);
        }
        assertThat(interruptedOutput(down)).startsWith("labctl: interrupted. What is left stays recorded");
        assertThat(daemons()).hasSize(3);

        down();
    }

    @Test
    void anInterruptedDnsClusterIsRemovedWithItsRecords() throws Exception {
        var zone = new DnsZone(NodeRecords.name("lab.test"), 1, Clock.SYSTEM);
        int empty = zone.records(Duration.ZERO).size();
        var address = new InetSocketAddress(network.address(1), 0);
        try (var server = DnsServer.open(address, zone, DnsFaults.NONE, Clock.SYSTEM)) {
            var at = network.address(1) + ":" + server.address().getPort();
            var create = labctl("dns-cluster", "create", "--server", at);
            awaitThreeDaemons();
            assertThat(interruptedOutput(create)).contains("labctl down` removes what was created so far");
            assertThat(zone.records(Duration.ZERO)).hasSize(empty + 9);
            assertThat(awaitExit(labctl("down", "--timeout", "1"))).isZero();
        }
        assertThat(zone.records(Duration.ZERO)).hasSize(empty);
        assertThat(state).doesNotExist();
    }

    @Test
    void anInterruptedBenchRemovesItsLabsFirst() throws Exception {
        daemonIs(EXITS_ON_SIGTERM);
        var bench = labctl("bench", "--engines", "etcd");
        awaitThreeDaemons();
        assertThat(interruptedOutput(bench)).startsWith("labctl: interrupted: removing its labs");
        assertThat(daemons()).isEmpty();
        assertThat(labsOfTheBench()).isEmpty();
    }
}
