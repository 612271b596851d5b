package turtlelab.labctl.cli.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Record;
import turtlelab.common.base.Clock;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.fixture.LabctlRun;
import turtlelab.labctl.fixture.RecordingDriver;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.lab.Ports;

/** Tests of what {@code labctl dns-cluster} creates, and what is left when a step fails. */
class DnsClusterCommandIT {
    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final RecordingDriver driver = new RecordingDriver();
    private final DnsZone zone = new DnsZone(NodeRecords.name("lab.test"), 1, Clock.SYSTEM);
    private DnsServer server;

    @BeforeEach
    void open() throws IOException {
        TestLabs.writeFile(folder, network, 3);
        serve(DnsFaults.NONE);
    }

    private void serve(DnsFaults dnsFaults) {
        var address = new InetSocketAddress(network.address(1), 0);
        server = DnsServer.open(address, zone, dnsFaults, Clock.SYSTEM);
    }

    /** The second node's own resolver is an hour behind. */
    private void serveStaleRecordsToTheSecond() {
        server.close();
        var ages = Map.of(network.address(3), Duration.ofHours(1));
        serve(new DnsFaults(Duration.ZERO, ages, 0, Duration.ZERO));
    }

    @AfterEach
    void close() {
        server.close();
        driver.close();
    }

    private LabctlRun create(String... more) {
        var args = new ArrayList<>(List.of("dns-cluster", "create", "--server", at()));
        args.addAll(List.of(more));
        return LabctlRun.labctl(folder, driver, args.toArray(String[]::new));
    }

    private String at() {
        return network.address(1) + ":" + server.address().getPort();
    }

    /** Excludes the zone's apex records. */
    private List<Record> published() {
        return zone.records(Duration.ZERO).stream()
                .filter(it -> it.rdataToString().contains(network.prefix()) || isService(it))
                .toList();
    }

    private static boolean isService(Record record) {
        return record.getName().toString().startsWith("_etcd-");
    }

    private long countCalls(String verb) {
        return driver.acts.stream().filter(it -> it.startsWith(verb + " etcd-")).count();
    }

    @Test
    void eachNodeGetsAUniqueNameAndThreeRecords() {
        var made = create();
        assertThat(made.exitCode()).as(made.err()).isZero();
        assertThat(made.out().lines())
                .hasSize(3)
                .allMatch(it ->
                        it.matches("etcd-[0-9a-f]{32} http://" + Pattern.quote(network.prefix()) + "[.][234]:2379"));
        assertThat(published()).hasSize(9);
        assertThat(driver.running()).hasSize(3);
        var second = create();
        assertThat(second.exitCode()).isEqualTo(2);
        assertThat(second.err()).contains("a lab already exists here: run `labctl down`");
        var gone = LabctlRun.labctl(folder, driver, "dns-cluster", "destroy", "--server", at());
        assertThat(gone.exitCode()).as(gone.err()).isZero();
        assertThat(published()).isEmpty();
        assertThat(driver.running()).isEmpty();
    }

    @Test
    void aLaggingResolverCausesARollbackBeforeAnyDaemonStarts() {
        serveStaleRecordsToTheSecond();
        var made = create("--dns-timeout", "2");
        assertThat(made.exitCode()).isEqualTo(4);
        assertThat(made.out()).isEmpty();
        assertThat(made.err()).contains("rolling back", "DNS is not ready after 2 s");
        assertThat(countCalls("launch")).isZero();
        assertThat(countCalls("destroy")).isEqualTo(3);
        assertThat(published()).isEmpty();
        assertThat(folder.resolve(".lab")).doesNotExist();
    }

    @Test
    void withoutARollbackAllThatWasMadeIsListedAndStays() {
        serveStaleRecordsToTheSecond();
        var made = create("--dns-timeout", "2", "--no-rollback");
        assertThat(made.exitCode()).isEqualTo(4);
        assertThat(made.err()).contains("left as they are: etcd-");
        assertThat(countCalls("launch")).isZero();
        assertThat(countCalls("destroy")).isZero();
        assertThat(published()).hasSize(9);
    }

    /** The command waits for the nodes to respond, so that doctor can report the split at once. */
    @Test
    void oneByOneReturnsWhenEachNodeResponds() {
        var made = create("--one-by-one");
        assertThat(made.exitCode()).as(made.err()).isZero();
        assertThat(made.err().lines().filter(it -> it.endsWith(": answers"))).hasSize(2);
        assertThat(countCalls("launch")).isEqualTo(3);
    }

    @Test
    void downTakesTheRecordsAlongSoThatTheNextClusterIsMadeAtOnce() {
        assertThat(create("--one-by-one").exitCode()).isZero();
        assertThat(published()).hasSize(9);
        var down = LabctlRun.labctl(folder, driver, "down");
        assertThat(down.exitCode()).as(down.err()).isZero();
        assertThat(published()).isEmpty();
        assertThat(folder.resolve(".lab")).doesNotExist();
        assertThat(create("--dns-timeout", "5").exitCode()).isZero();
    }

    @Test
    void downThatCannotReachTheNameServerSaysWhatIsLeftAndGoesOn() {
        create();
        server.close();
        var down = LabctlRun.labctl(folder, driver, "down");
        assertThat(down.exitCode()).as(down.err()).isZero();
        assertThat(down.err()).contains("records may be left in DNS: `labctl dns-cluster destroy --server 127");
        assertThat(driver.running()).isEmpty();
    }

    /** It fails without waiting or creating anything, and the suggested command works. */
    @Test
    void staleRecordsAreRefusedAtOnceWithTheFix() {
        var gone = "etcd-0123456789abcdef0123456789abcdef";
        zone.add(new NodeRecords("lab.test", Ports.STANDARD, 1).of(gone, network.address(9)));
        var made = create();
        assertThat(made.exitCode()).isEqualTo(2);
        assertThat(made.err())
                .contains("lab.test has records of nodes that are gone (1)")
                .contains("`labctl dns-cluster destroy --server " + at());
        assertThat(driver.acts).isEmpty();
        var cleared = LabctlRun.labctl(folder, driver, "dns-cluster", "destroy", "--server", at());
        assertThat(cleared.exitCode()).as(cleared.err()).isZero();
        assertThat(cleared.err()).contains("no lab exists", gone);
        assertThat(published()).isEmpty();
        assertThat(create().exitCode()).isZero();
    }

    @Test
    void manuallyPublishedRecordsAreNotRemoved() {
        zone.add(new NodeRecords("lab.test", Ports.STANDARD, 1).of("mine", network.address(9)));
        assertThat(create().err()).contains("`labctl dns rm mine --server " + at());
        LabctlRun.labctl(folder, driver, "dns-cluster", "destroy", "--server", at());
        assertThat(published()).hasSize(3);
    }

    @Test
    void theDomainOfARunningClusterCannotBeReused() throws IOException {
        zone.add(new NodeRecords("lab.test", Ports.STANDARD, 1).of("mine", network.address(9)));
        try (var _ = new ServerSocket(2380, 1, InetAddress.ofLiteral(network.address(9)))) {
            assertThat(create().err()).contains("choose another --domain");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--size 0", "--size 8", "--size many", "--ttl 0", "--dns-timeout soon"})
    void invalidInputIsRefusedAndNothingCreated(String args) {
        var made = create(args.split(" ", -1));
        assertThat(made.exitCode()).as(made.err()).isEqualTo(1);
        assertThat(made.out()).isEmpty();
        assertThat(driver.acts).isEmpty();
    }
}
