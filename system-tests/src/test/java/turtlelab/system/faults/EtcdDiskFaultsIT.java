package turtlelab.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.common.base.Json;
import turtlelab.common.client.MetricSample;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.host.ProcFields;
import turtlelab.common.host.ProcFs;
import turtlelab.common.host.ProcessIdentity;
import turtlelab.common.host.ProcessTable;
import turtlelab.drivers.api.HostTools;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.drivers.local.PidFile;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.features.fixture.MeasuredNotes;

/** Tests of disk faults on the first etcd of the PATH, with labctl's commands. Tracers are looked up in the kernel. */
@Tag(LongTags.ETCD)
@StartsCluster
class EtcdDiskFaultsIT {

    @TempDir
    Path folder;

    private CommandLineLab lab;

    @BeforeEach
    void createFolder() throws IOException {
        assumeTrue(HostTools.findMissing(System.getenv(), "etcd", "strace").isEmpty(), "needs etcd and strace");
        lab = new CommandLineLab(folder);
    }

    @AfterEach
    void takeDown() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"disk-full, no space left on device", "disk-error, input/output error"})
    void aFailedDiskStopsOnlyItsNodeAndLosesNothing(String fault, String error) throws Exception {
        lab.succeed("up --engine etcd");
        lab.succeed("ctl put before acknowledged");
        lab.succeed("fault add " + fault + " follower");
        var node = Json.read(lab.succeed("fault list --json")).at("/0/nodes/0").asText();

        lab.succeed("ctl --endpoints " + lab.clientUrl(node.equals("turtle1") ? 2 : 1) + " put during acknowledged");

        eventually("the node exits", () -> process(node), Optional::isEmpty);
        assertThat(log(node)).contains(error);
        assertThat(causes()).containsOnly(fault, "fault");
        assertThat(lab.run("doctor").output()).contains(error, "labctl fault heal");
        lab.succeed("fault heal --all");
        var url = lab.clientUrl(Integer.parseInt(node.substring("turtle".length())));
        assertThat(lab.succeed("ctl --endpoints " + url + " get a z")).contains("before", "during");
        assertThat(tracerOf(node)).isZero();
    }

    @Test
    void aSlowDiskIsLoggedAndDiagnosedAfterARestartAndHealsWithoutItsDaemon() throws Exception {
        lab.succeed("up 1 --engine etcd");
        lab.succeed("fault add disk-slow turtle1 10ms");
        lab.succeed("fault add restart turtle1 --force");
        eventually("the new process is traced", () -> tracerOf("turtle1"), it -> it != 0);
        lab.succeed("fault add disk-slow turtle1 1s");

        lab.script("for key in a b c; do labctl ctl --command-timeout 1m put $key slow; done");

        assertThat(log("turtle1")).containsAnyOf("slow fdatasync", "sync duration of");
        assertThat(lab.run("doctor").output()).contains("its disk has been slow", "over 512 ms");
        long tracer = tracerOf("turtle1");
        new DetachedProcess(folder.resolve(".lab/warden.d"), folder.resolve("none")).kill();
        lab.succeed("fault heal --all");
        assertThat(isAlive(tracer)).isFalse();
        assertThat(lab.succeed("ctl get c")).contains("slow");
    }

    @Test
    void aNodeWithAStalledDiskCanBePausedKilledAndRemoved() throws Exception {
        lab.succeed("up 1 --engine etcd");
        lab.succeed("fault add disk-slow turtle1 1m --force");
        assertThat(lab.run("ctl --command-timeout 1s put never synced").exitCode())
                .isNotZero();
        assertThat(process("turtle1").orElseThrow().paused()).isFalse();

        lab.succeed("fault add pause turtle1 --force");
        assertThat(process("turtle1").orElseThrow().paused()).isTrue();
        lab.succeed("fault heal pause turtle1");
        long first = tracerOf("turtle1");
        lab.succeed("fault add kill turtle1 --force");
        assertThat(isAlive(first)).isFalse();
        lab.succeed("fault heal kill turtle1");
        long second = eventually("the new process is traced", () -> tracerOf("turtle1"), it -> it != 0);
        lab.succeed("down");
        assertThat(isAlive(second)).isFalse();
    }

    @Test
    void aPausedNodeStaysPausedWhileADiskFaultComesAndExpires() throws Exception {
        lab.succeed("up 1 --engine etcd");
        lab.succeed("fault add pause turtle1 --force");

        lab.succeed("fault add disk-slow turtle1 --for 2s");

        eventually("the tracer ends", () -> tracerOf("turtle1"), it -> it == 0);
        eventually("it is paused", () -> process("turtle1").orElseThrow(), NodeProcess::paused);
        assertThat(lab.succeed("fault list")).contains("pause turtle1");
    }

    @Test
    void aKilledTracerIsReplacedAndLaterFilesAreAffected() throws Exception {
        lab.succeed("up 1 --engine etcd");
        lab.succeed("fault add disk-slow turtle1 600ms");
        long first = tracerOf("turtle1");

        ProcessHandle.of(first).orElseThrow().destroyForcibly();

        eventually("another tracer attaches", () -> tracerOf("turtle1"), it -> it != 0 && it != first);
        lab.succeed("ctl --command-timeout 1m defrag"); // replaces the database file
        double before = commitSeconds();
        lab.succeed("ctl --command-timeout 1m put new file");
        eventually("a commit takes two slow syncs", this::commitSeconds, it -> it >= before + 1.2);
    }

    @Test
    void aUsersOwnTracerIsLeftAlone() throws Exception {
        lab.succeed("up 1 --engine etcd");
        var own = lab.startScript(
                "exec strace -o /dev/null -p "
                        + process("turtle1").orElseThrow().pid(),
                "own");
        try {
            eventually("it attaches", () -> tracerOf("turtle1"), it -> it == own.pid());

            assertThat(lab.run("fault add disk-slow turtle1").output())
                    .contains("process " + own.pid() + " traces it already");
            assertThat(lab.succeed("fault list")).contains("No fault is active");
            assertThat(tracerOf("turtle1")).isEqualTo(own.pid());
        } finally {
            own.destroyForcibly();
        }
    }

    @Test
    void aCheckKeepsItsVerdictUnderDiskFaults() throws Exception {
        lab.succeed("up --engine etcd");
        Files.write(
                folder.resolve("disks.yaml"),
                List.of("at 1s: disk-slow all 20ms, for 8s", "at 3s: disk-full leader, for 3s"));

        assertThat(lab.succeed("check --faults disks.yaml")).contains("disk-full", "Verdict: kept");
    }

    private List<String> causes() throws Exception {
        return MeasuredNotes.otherCauses(lab.run("status --json").output());
    }

    private double commitSeconds() throws Exception {
        var metrics = lab.script("curl -s --noproxy '*' " + lab.clientUrl(1) + "/metrics");
        return MetricSample.parse(metrics, "etcd_disk_backend_commit_duration_seconds_sum")
                .getFirst()
                .value();
    }

    private String log(String node) throws IOException {
        return Files.readString(folder.resolve(".lab", node, node + ".log"));
    }

    private Optional<NodeProcess> process(String node) {
        return new PidFile(folder.resolve(".lab", node, "pid")).process();
    }

    private long tracerOf(String node) {
        return ProcFields.number(ProcFs.ofProcess(process(node).orElseThrow().pid(), "status"), "TracerPid:")
                .orElseThrow();
    }

    private static boolean isAlive(long pid) {
        assertThat(pid).isPositive();
        return ProcessTable.OF_HOST
                .lookup(pid)
                .filter(ProcessIdentity.Stat::isAlive)
                .isPresent();
    }
}
