package turtlelab.labctl.cli.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Record;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.fixture.FakeLabCluster;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;

/**
 * Tests of {@code labctl dns sync --watch} during outages of the name server and the lab. One
 * scripted step runs between polls, followed at the end by Ctrl-C.
 */
class DnsSyncCommandIT {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final RecordingDriver driver = new RecordingDriver();
    private final DnsZone zone = new DnsZone(NodeRecords.name("lab.test"), 1, Clock.SYSTEM);
    private final Queue<Runnable> events = new ArrayDeque<>();
    private DnsServer server;
    private FakeLabCluster cluster;

    @BeforeEach
    void createLab() throws IOException {
        TestLabs.writeFile(folder, network, 3);
        assertThat(LabctlRun.labctl(folder, driver, "up").exitCode()).isZero();
        cluster = driver.cluster();
        open(0);
    }

    @AfterEach
    void end() {
        server.close();
        driver.close();
    }

    private void open(int port) {
        var address = new InetSocketAddress(network.address(1), port);
        server = DnsServer.open(address, zone, DnsFaults.NONE, Clock.SYSTEM);
    }

    /** A clock that runs the next step between two polls, and interrupts when none is left. */
    private final class ScriptedClock implements Clock {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public void pause(Duration length) throws InterruptedException {
            if (!length.equals(POLL_INTERVAL)) {
                return; // the TTL of the removed records
            }
            if (events.isEmpty()) {
                throw new InterruptedException();
            }
            events.remove().run();
        }
    }

    private LabctlRun watch() {
        var at = network.address(1) + ":" + server.address().getPort();
        var words = new String[] {"dns", "sync", "--watch", "--server", at};
        return LabctlRun.labctl(folder, driver, new ScriptedClock(), words);
    }

    private List<String> targets() {
        return zone.records(Duration.ZERO).stream()
                .map(Record::rdataToString)
                .filter(it -> it.startsWith("0 0 2380 "))
                .map(it -> it.replaceAll(".* |[.]lab[.]test[.]", ""))
                .toList();
    }

    private void removeTurtle3() {
        cluster.drop("turtle3");
    }

    @Test
    void whatChangesWhileTheNameServerIsAwayIsThereSoonAfterItIsBack() {
        int port = server.address().getPort();
        events.add(() -> assertThat(targets()).containsExactly("turtle1", "turtle2", "turtle3"));
        events.add(server::close);
        events.add(this::removeTurtle3);
        events.add(() -> assertThat(targets()).hasSize(3));
        events.add(() -> open(port));
        events.add(() -> assertThat(targets()).containsExactly("turtle1", "turtle2"));
        var watched = watch();
        assertThat(events).isEmpty();
        assertThat(watched.exitCode()).isEqualTo(130);
        assertThat(watched.err().lines()).hasSize(1);
        assertThat(watched.err()).contains(network.address(1) + ":" + port).endsWith("; trying again\n");
    }

    @Test
    void aLabThatIsAwayLosesNoRecordAndIsFollowedWhenItIsBack() {
        var lab = driver.running();
        events.add(() -> assertThat(targets()).hasSize(3));
        events.add(driver::close);
        events.add(() -> assertThat(targets()).hasSize(3));
        events.add(this::removeTurtle3);
        events.add(() -> LabctlRun.labctl(folder, driver, "start", "turtle1", "turtle2"));
        events.add(() -> assertThat(targets()).containsExactly("turtle1", "turtle2"));
        events.add(() -> LabctlRun.labctl(folder, driver, "replace", "turtle3"));
        events.add(() -> assertThat(targets()).hasSameSizeAs(lab));
        var watched = watch();
        assertThat(events).isEmpty();
        assertThat(watched.exitCode()).isEqualTo(130);
        assertThat(watched.err().lines()).hasSize(1);
        assertThat(watched.err()).contains("cannot list the members").endsWith("trying again\n");
    }
}
