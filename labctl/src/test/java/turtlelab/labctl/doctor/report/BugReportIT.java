package turtlelab.labctl.doctor.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.Driver;
import turtlelab.labctl.fixture.FakeMachineDriver;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LabctlVersion;

/** Tests of {@code labctl doctor --report}. Every planted secret contains "PLANTED". */
class BugReportIT {

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();

    @AutoClose
    private final RecordingDriver recording = new RecordingDriver();

    private Driver driver = recording;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void hideTheHostsPrograms() {
        environment.put("PATH", folder.resolve("bin").toString());
    }

    private LabctlRun labctl(String... args) {
        return LabctlRun.labctl(folder, driver, environment, args);
    }

    private String report() throws IOException {
        var run = labctl("doctor", "--report");
        assertThat(run.exitCode()).as(run.err()).isZero();
        return Files.readString(Path.of(run.out().strip()));
    }

    private Path write(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Path install(String program, String script) throws IOException {
        var file = write("bin/" + program, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private FakeMachineDriver useMachines() throws IOException {
        TestLabs.writeFile(folder, network, 3);
        var machines = new FakeMachineDriver(folder);
        driver = machines;
        return machines;
    }

    @Test
    void withoutALabItHasTheHostAndCreatesNothingElse() throws IOException {
        install("vagrant", "echo \"vagrant answers $* in $PWD, $VAGRANT_CHECKPOINT_DISABLE\"");
        install("VBoxManage", "echo 'the kernel module is not loaded' >&2; exit 1");
        assertThat(report())
                .contains("labctl " + LabctlVersion.get(), "Java " + Runtime.version(), "127.0.0.1/8")
                .contains("vagrant answers plugin list in /, 1", "vagrant answers box list")
                .contains("the kernel module is not loaded\n(exit code 1)")
                .contains("== Not installed ==\nvirsh, ")
                .contains("driver: local", "configured box: ", "note     no lab exists");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("bin", "labctl-doctor.txt");
    }

    @Test
    void aRunningLabHasItsFindingsSettingsAndLogs() throws IOException {
        TestLabs.writeFile(folder, network, 3);
        assertThat(labctl("up").exitCode()).isZero();
        write(".lab/warden.d/warden.log", "the relay has stopped\n");
        assertThat(report())
                .contains("ok       turtle3: healthy", "from this host: http://" + network.address(2) + ":2379")
                .contains("== Node turtle2 ==", "ETCD_NAME=\"turtle2\"", "--- log\ndaemon: ")
                .contains("the relay has stopped");
    }

    @Test
    void aMachineThatIsDownHidesNeitherTheOthersNorItsBox() throws IOException {
        var machines = useMachines();
        machines.powerOff("turtle1");
        machines.answer("turtle2", "addresses", "eth1 UP 10.0.0.3/24\n");
        machines.answer("turtle2", "diagnosis", "fix: SELinux stops Java: provision\n");
        machines.answer("turtle3", "journal", "last words\n");
        write(".lab/turtle1.log", "Job for turtled.service failed\n");
        write(".vagrant/machines/turtle1/libvirt/id", "1");
        write(".vagrant/machines/turtle1/libvirt/box_meta", "{\"name\":\"almalinux/10\"}");
        assertThat(report())
                .contains("failed: the machine turtle1 does not answer over ssh")
                .contains("eth1 UP 10.0.0.3/24", "fix: SELinux stops Java", "last words")
                .contains("turtle1: provider libvirt, created", "almalinux/10")
                .contains("Job for turtled.service failed", "ok       Java ");
    }

    @Test
    void aBrokenLabFileIsQuotedWithItsErrorAndTheLogs() throws IOException {
        write("lab.yaml", "nodes: [one\npassword: PLANTED-1\n");
        write(".lab/turtle1/turtle1.log", "last words\n");
        assertThat(report())
                .containsPattern("== Lab ==\nfailed: .*lab.yaml")
                .contains("nodes: [one", "last words")
                .doesNotContain("PLANTED");
    }

    @Test
    void aDamagedRecordIsQuoted() throws IOException {
        write(".lab/lab.json", "{ \"driver\": ");
        assertThat(report()).contains("lab.json is damaged", "{ \"driver\":");
    }

    @Test
    void noVariableOrFileGivesASecretAway() throws IOException {
        write("lab.yaml", "token: PLANTED-1\nnodes: 1 # root has PLANTED-2\n");
        write("cloud.yaml", "api: https://me:PLANTED-3@cloud.test\n");
        write(".vagrant/machines/turtle1/libvirt/private_key", "PLANTED-4");
        write(".lab/certs/ca-key.pem", "PLANTED-5");
        environment.put("ETCDCTL_USER", "root:PLANTED-6");
        environment.put("AWS_SECRET_ACCESS_KEY", "PLANTED-7\nPLANTED-8");
        environment.put("AWS_SESSION_TOKEN", "PLANTED-9");
        environment.put("LABCTL_DNS_TOKEN", "PLANTED-10");
        environment.put("LAB_BOX", "https://boxes.test/a.box?sig=PLANTED-11");
        environment.put("UNRELATED", "PLANTED-12");
        environment.put("LAB_MEMORY", "2048");
        install("virsh", "echo cannot log in with PLANTED-6 or PLANTED-9");
        assertThat(report())
                .doesNotContain("PLANTED")
                .contains("LAB_MEMORY=2048", "AWS_SESSION_TOKEN= [redacted]", "boxes.test/a.box");
    }

    @Test
    void noLogOrSettingOfAMachineGivesASecretAway() throws IOException {
        var machines = useMachines();
        var log = """
                2026-01-01T10:00:00.000Z [grpc-1] DEBUG RequestStats - request stats PLANTED-1
                2026-01-01T10:00:00.000Z [http-1] DEBUG Gateway - cannot read a request
                turtlelab.node.http.BadJsonException: PLANTED-2
                \tat turtlelab.node.http.Gateway.read(Gateway.java:1)
                {"level":"debug","msg":"PLANTED-3"}
                2026-01-01 10:00:00.000000 D | etcdserver/api/v2http: PLANTED-4
                2026-01-01T10:00:01.000Z [main] ERROR Node - cannot parse jwt,PLANTED-5
                turtled.service: Main process exited
                """;
        machines.answer("turtle1", "journal", log);
        machines.answer("turtle1", "diagnosis", log.indent(2));
        machines.answer("turtle1", "conf", "ETCD_AUTH_TOKEN=\"jwt,PLANTED-5\"\n# PLANTED-6\n");
        write(".lab/turtle1.log", log);
        assertThat(report())
                .doesNotContain("PLANTED")
                .contains("cannot parse [redacted]", "Main process exited", "omitted: 6");
    }

    @Test
    void onlyTheEndOfALongLogIsKept() throws IOException {
        write(".lab/warden.d/warden.log", "first\n" + "between\n".repeat(100_000) + "last\n");
        assertThat(report()).contains("between\nlast").doesNotContain("first\n").hasSizeLessThan(20_000);
    }

    @Test
    void aHangingProgramIsKilledAtTheDeadlineAndTheRestIsReported() throws Exception {
        var pid = folder.resolve("pid");
        install("vagrant", "echo $$ >'%s'; exec tail -f /dev/null".formatted(pid));
        var lab = TestLabs.live(TestLabs.threeTurtles(network), recording, folder);
        var report = new BugReport(
                        folder.resolve("lab.yaml"), new LabFolder(folder.resolve(".lab")), environment, "1.2")
                .collect(() -> lab, TestTimeouts.ofSeconds(5));
        assertThat(report)
                .contains(
                        "--- vagrant --version",
                        "(incomplete after %d s)".formatted(TestTimeouts.seconds(5)),
                        "labctl 1.2");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).map(ProcessHandle::onExit).stream())
                .allSatisfy(exit -> assertThat(exit).succeedsWithin(TestTimeouts.ofSeconds(10)));
    }

    @Test
    void cracklibsPackerIsNotRun() throws IOException {
        var cracklib = install("cracklib-packer", "echo 0 0");
        Files.createSymbolicLink(folder.resolve("bin/packer"), cracklib);
        assertThat(report()).doesNotContain("Program packer");
    }

    @Test
    void noFileIsOverwritten() throws IOException {
        var mine = write("labctl-doctor.txt", "mine");
        assertThat(labctl("doctor", "--report").out()).isEqualTo(folder + "/labctl-doctor-2.txt\n");
        var named = labctl("doctor", "--report", "labctl-doctor.txt");
        assertThat(named.exitCode()).isEqualTo(1);
        assertThat(named.err()).contains("labctl-doctor.txt exists");
        assertThat(mine).hasContent("mine");
        assertThat(labctl("doctor", "--report", "a.txt").out()).isEqualTo(folder + "/a.txt\n");
    }

    @Test
    void badArgumentsAreRefusedBeforeAnythingIsCollected() {
        assertThat(labctl("doctor", "--report", "missing/a.txt").err()).startsWith("labctl: cannot write to ");
        assertThat(labctl("doctor", "--report", "--json").err()).contains("leave out --json");
    }
}
