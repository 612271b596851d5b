package turtlelab.labctl.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.SRVRecord;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.fixture.NeedsEtcd;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.ServerProcess;
import turtlelab.common.fixture.StartsCluster;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.dns.provider.Rfc2136Provider;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.lab.Ports;

/** Tests discovery, consistency checks and publishing with real etcd and the lab's name server. */
@NeedsEtcd
@StartsCluster
class DnsDiscoveryIT {
    private static final String DOMAIN = "lab.test";
    private static final List<String> V2_TIMEOUT = List.of("--timeout=20s", "--total-timeout=60s");
    private static final List<String> V3_TIMEOUT = List.of("--dial-timeout=60s", "--command-timeout=60s");

    @TempDir
    Path folder;

    private final TestNetwork network = TestNetwork.allocate();
    private final List<ServerProcess> etcds = new ArrayList<>();
    private final NodeRecords records = new NodeRecords(DOMAIN, Ports.STANDARD, 1);
    private final DnsZone zone = new DnsZone(NodeRecords.name(DOMAIN), 1, Clock.SYSTEM);
    private DnsServer server;

    @AfterEach
    void end() {
        etcds.forEach(ServerProcess::close);
        if (server != null) {
            server.close();
        }
    }

    /**
     * Go queries port 53 of the server in /etc/resolv.conf; a private mount leaves the host's file
     * alone.
     */
    private void start(int number) throws IOException {
        var host = host(number);
        var resolv = folder.resolve("resolv.conf");
        Files.writeString(resolv, "nameserver " + network.address(53) + "\n");
        var etcd = """
                mount --bind %s /etc/resolv.conf && exec %s --enable-v2 --name=n%d \
                --data-dir=%s --discovery-srv=lab.test --peer-auto-tls \
                --initial-advertise-peer-urls=https://n%d.lab.test:2380 \
                --listen-peer-urls=https://%s:2380 --listen-client-urls=http://%s:2379 \
                --advertise-client-urls=http://%s:2379\
                """.formatted(
                        resolv, RealComponents.etcd(), number, folder.resolve("n" + number), number, host, host, host);
        var command = List.of("/usr/bin/unshare", "--mount", "/bin/sh", "-c", etcd);
        var log = folder.resolve("n%d.log".formatted(number));
        var environment = Map.of("GODEBUG", "netdns=go");
        etcds.add(ServerProcess.start(log, environment, command));
    }

    private String host(int number) {
        return network.address(number);
    }

    private String clientUrl(int number) {
        return "http://" + host(number) + ":2379";
    }

    private String peerUrl(int number) {
        return "http://" + host(number) + ":2380";
    }

    private void open(String address, int port) {
        server = DnsServer.open(new InetSocketAddress(address, port), zone, DnsFaults.NONE, Clock.SYSTEM);
    }

    private DnsJavaResolver dns() {
        return DnsJavaResolver.at(server.address(), Optional.empty(), TestTimeouts.ofSeconds(30));
    }

    private List<DnsConsistencyCheck.Finding> findings() throws InterruptedException {
        return new DnsConsistencyCheck(DOMAIN, dns(), TestTimeouts.ofSeconds(30)).run();
    }

    private void publish(int count) {
        for (int i = 1; i <= count; i++) {
            zone.add(records.of("n" + i, host(i)));
        }
    }

    private void awaitHealthy() throws InterruptedException {
        for (int i = 1; i <= etcds.size(); i++) {
            etcds.get(i - 1).awaitHealthy(clientUrl(i));
        }
    }

    /** With secure peers, since etcd 3.4 forgets plain records whose look-up succeeds. */
    @Test
    void realEtcdsBootstrapFromOurNameServer() throws Exception {
        assumeTrue(
                "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/unshare")),
                "skipped: a resolver of its own needs root and unshare");
        open(network.address(53), 53);
        publish(3);
        for (int i = 1; i <= 3; i++) {
            var service = NodeRecords.name("_etcd-server-ssl._tcp." + DOMAIN);
            var host = records.host("n" + i);
            zone.add(List.of(new SRVRecord(service, DClass.IN, 1, 0, 0, 2380, host)));
        }
        for (int i = 1; i <= 3; i++) {
            start(i);
        }
        awaitHealthy();
    }

    /** The output of a client that knows only the domain and uses the lab's name server. */
    private String ctl(String... args) throws Exception {
        var all = new ArrayList<>(List.of("ctl"));
        all.addAll(List.of(args));
        // Keeps the output independent of machine load.
        all.addAll(1, all.contains("cluster-health") ? V2_TIMEOUT : V3_TIMEOUT);
        return labctl(Map.of("TURTLE_DNS_SERVER", at()), all);
    }

    private String at() {
        return network.address(54) + ":" + server.address().getPort();
    }

    private static String labctl(Map<String, String> environment, List<String> args) throws Exception {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp"));
        command.add(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        command.add(Labctl.class.getName());
        command.addAll(args);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        var process = builder.start();
        process.getOutputStream().close();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TestTimeouts.seconds(30), TimeUnit.SECONDS)).isTrue();
        return output;
    }

    /** Uses a name server other than the system's, which must also resolve the hosts' addresses. */
    private String wipedThirdJoins() throws Exception {
        return labctl(
                Map.of(),
                List.of(
                        "join",
                        "--dry-run",
                        "--dns-server=" + at(),
                        "--discovery-srv=" + DOMAIN,
                        "--name=n3",
                        "--initial-advertise-peer-urls=" + peerUrl(3),
                        "--data-dir=" + folder.resolve("none")));
    }

    /** The member may have been the leader, so an election may be needed first. */
    private static void remove(GatewayCluster cluster, long id) {
        eventually("the member is removed", () -> removeIfListed(cluster, id), ids -> !ids.contains(id));
    }

    /** Returns the IDs that were listed before, since a removal can take effect although its call fails. */
    private static List<Long> removeIfListed(GatewayCluster cluster, long id) throws IOException, GatewayException {
        var ids = cluster.members().stream().map(RemoteMember::id).toList();
        if (ids.contains(id)) {
            cluster.remove(id);
        }
        return ids;
    }

    @Test
    void recordsFollowTheMembership() throws Exception {
        open(network.address(54), 0);
        publish(3);
        var list = "--initial-cluster=n1=%s,n2=%s,n3=%s".formatted(peerUrl(1), peerUrl(2), peerUrl(3));
        for (int i = 1; i <= 3; i++) {
            etcds.add(ServerProcess.startEtcd(folder, "n" + i, host(i), list));
        }
        awaitHealthy();
        assertThat(findings()).noneMatch(DnsConsistencyCheck.Finding::problem);
        assertThat(ctl("--discovery-srv=lab.test", "cluster-health"))
                .contains("got healthy result from " + clientUrl(3))
                .endsWith("cluster is healthy\n");
        assertThat(ctl("--endpoints=http://127.0.0.1:1", "-D=lab.test", "cluster-health"))
                .endsWith("cluster is healthy\n");
        assertThat(ctl("--endpoints=127.0.0.1:1", "--discovery-srv=lab.test", "put", "k", "v"))
                .endsWith("OK\n");
        assertThat(ctl("--discovery-srv=other.test", "member", "list"))
                .contains("_etcd-client-ssl._tcp.other.test", "_etcd-client._tcp.other.test");

        var cluster = new GatewayCluster(List.of(clientUrl(1)), TestTimeouts.ofSeconds(10));
        var gone =
                cluster.members().stream().filter(it -> it.name().equals("n3")).toList();
        etcds.removeLast().close();
        assertThat(wipedThirdJoins())
                .contains("would remove the dead member n3", "would add n3=" + peerUrl(3))
                .contains("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
        remove(cluster, gone.getFirst().id());
        assertThat(findings()).anyMatch(it -> it.text().contains("n3.lab.test:2380 does not"));

        var provider = new Rfc2136Provider(server.address(), zone.origin(), Optional.empty());
        var sync = new DnsSync(provider, DOMAIN, 1, Clock.SYSTEM);
        sync.apply(sync.compare(cluster.members()));
        assertThat(provider.records()).hasSize(6).noneMatch(it -> it.toString().contains("n3"));
        assertThat(sync.compare(cluster.members()).none()).isTrue();
        assertThat(findings()).noneMatch(DnsConsistencyCheck.Finding::problem);
    }

    @Test
    void twoClustersBehindOneDomainAreNamed() throws Exception {
        open(network.address(55), 0);
        publish(2);
        for (int i = 1; i <= 2; i++) {
            var alone = "--initial-cluster=n%d=http://%s:2380".formatted(i, host(i));
            etcds.add(ServerProcess.startEtcd(folder, "n" + i, host(i), alone));
        }
        awaitHealthy();
        assertThat(findings())
                .anyMatch(it -> it.text().contains("split bootstrap: 2 cluster IDs behind one domain lab.test"));
    }
}
