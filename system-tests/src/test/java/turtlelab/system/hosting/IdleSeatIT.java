package turtlelab.system.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.LongTags;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.common.fixture.UsesFixedAddresses;
import turtlelab.features.fixture.ClassHost;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;

/**
 * A benchmark of the CPU time of one idle seat: its nodes, its fault daemon and the whole server. An idle etcd cluster
 * is measured during the same seconds, so that the ratio depends little on the machine and its load.
 */
@StartsCluster
@EnabledOnOs(OS.LINUX)
@Tag(LongTags.LOAD)
@UsesFixedAddresses
class IdleSeatIT {
    private static final Duration SETTLE_TIME = Duration.ofSeconds(Integer.getInteger("idle.settle", 90));
    private static final Duration WINDOW = Duration.ofSeconds(Integer.getInteger("idle.seconds", 60));

    /** A view that polls costs seven to ten times as much as etcd. The margin is for noisy machines. */
    private static final double MAX_RATIO = 4.5;

    @Test
    @NeedsEtcd
    void anIdleSeatCostsLittleMoreThanAnIdleCluster(@TempDir Path folder, @TempDir Path etcdFolder) throws Exception {
        var client = HttpClient.newHttpClient();
        var address = TestNetwork.allocate().address(1);
        try (var reference = new CommandLineLab(etcdFolder);
                var host = new ClassHost(folder, "labctl room serve --no-open --host-labs --listen " + address)) {
            reference.succeed("up --engine etcd --relay none");
            var etcd = listNodes(etcdFolder);
            var participant = new ClassParticipant(client, host.link());
            assertThat(participant.join(host.link(), "P1")).contains("token");
            participant.stayPresent();
            var page = participant.watch();
            var ratios = new ArrayList<Double>();

            assertThat(participant.type("labctl lesson start first-cluster") + participant.type("labctl start"))
                    .doesNotContain("Exit code");
            ratios.add(measure("running, page open", host, etcd));
            page.cancel(true);
            ratios.add(measure("running, tab hidden", host, etcd));
            var _ = participant.watch();
            assertThat(participant.type("labctl lesson start read-index")).doesNotContain("Exit code");
            assertThat(participant.type("labctl time")).contains("paused");
            ratios.add(measure("paused, page open", host, etcd));

            assertThat(ratios).allMatch(it -> it < MAX_RATIO);
        } finally {
            client.shutdownNow();
        }
    }

    private static List<ProcessHandle> listNodes(Path folder) {
        var state = new LabFolder(folder.resolve(LabFolder.NAME));
        var lab = LiveLab.on(state.recorded().orElseThrow(), state);
        return lab.spec().nodes().stream()
                .map(it -> ProcessHandle.of(lab.process(it).orElseThrow().pid()).orElseThrow())
                .toList();
    }

    private static double measure(String state, ClassHost host, List<ProcessHandle> etcd) throws InterruptedException {
        Clock.SYSTEM.pause(SETTLE_TIME);
        var processes = host.listProcesses();
        assertThat(processes).as("three nodes, the fault daemon and the server").hasSizeGreaterThanOrEqualTo(5);
        var seat = new CpuMeter(processes);
        var server = new CpuMeter(List.of(host.process()));
        var cluster = new CpuMeter(etcd);
        Clock.SYSTEM.pause(WINDOW);
        double ratio = seat.cores() / cluster.cores();
        System.out.printf(
                "%s: %.1f%% of a core (server %.1f%%), etcd %.1f%%, ratio %.2f%n",
                state, 100 * seat.cores(), 100 * server.cores(), 100 * cluster.cores(), ratio);
        return ratio;
    }
}
