package turtlelab.features.joining;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.Clock;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.dns.DnsCluster;
import turtlelab.labctl.dns.DnsConsistencyCheck;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.provider.Rfc2136Provider;
import turtlelab.labctl.dns.server.DnsFaults;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.DnsZone;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.render.ProgressReporter;

/**
 * A fixture with a name server and a lab that uses it for DNS discovery. It always runs as local
 * processes, on addresses separate from other scenarios. Not thread-safe.
 */
public final class DnsLabFixture implements AutoCloseable {
    public static final String DOMAIN = "lab.test";

    private static final TestNetwork NETWORK = TestNetwork.allocate();
    private static final long TTL_SECONDS = 1;
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(5);
    private static final Duration HEALTHY_WITHIN = TestTimeouts.ofSeconds(60);

    private final DnsServer server;
    private Optional<DnsCluster> cluster = Optional.empty();

    /** Starts the name server, whose records reach the second node with this delay. */
    public DnsLabFixture(Duration secondNodeDelay) {
        var dnsFaults = new DnsFaults(Duration.ZERO, Map.of(NETWORK.address(2), secondNodeDelay), 0, Duration.ZERO);
        var zone = new DnsZone(NodeRecords.name(DOMAIN), TTL_SECONDS, Clock.SYSTEM);
        server = DnsServer.open(new InetSocketAddress(NETWORK.address(53), 0), zone, dnsFaults, Clock.SYSTEM);
    }

    /** How to create a cluster. */
    public record Creation(int size, Duration dnsLimit, boolean oneByOne) {}

    /** Creates a cluster as {@code labctl dns-cluster create} does. */
    public void create(Creation creation) throws InterruptedException {
        var created = new DnsCluster(lab(creation.size()), updates(), domain(), ProgressReporter.silent());
        cluster = Optional.of(created);
        created.create(new DnsCluster.Plan(creation.dnsLimit(), HEALTHY_WITHIN, creation.oneByOne(), true));
    }

    private static LiveLab lab(int size) {
        var home = ProgramLocator.home().orElse(Path.of(".."));
        var lab = LabFile.read(home.resolve(LabFile.NAME)).withNodes(size).withDriver("local");
        var nodes = new ArrayList<NodeSpec>();
        for (var node : lab.nodes()) {
            nodes.add(new NodeSpec(node.name(), NETWORK.address(nodes.size() + 1), node.vm()));
        }
        return LiveLab.on(lab.withNodes(nodes), new LabFolder(home.resolve("features/target/dns-lab")));
    }

    private DnsCluster.Domain domain() {
        var address = server.address();
        var hostPort = address.getAddress().getHostAddress() + ":" + address.getPort();
        return new DnsCluster.Domain(DOMAIN, hostPort, TTL_SECONDS, this::dns);
    }

    private Rfc2136Provider updates() {
        return new Rfc2136Provider(server.address(), NodeRecords.name(DOMAIN), Optional.empty());
    }

    /** A resolver that queries from this address. */
    public DnsJavaResolver dns(Optional<String> from) {
        return DnsJavaResolver.at(server.address(), from, TIMEOUT);
    }

    /** The findings of {@code labctl doctor} for the domain. */
    public List<String> findings() throws InterruptedException {
        return new DnsConsistencyCheck(DOMAIN, dns(Optional.empty()), TIMEOUT)
                .run().stream().map(DnsConsistencyCheck.Finding::text).toList();
    }

    /** How many records are left. */
    public int records() {
        return updates().records().size();
    }

    @Override
    public void close() throws InterruptedException {
        if (cluster.isPresent()) {
            cluster.get().destroy();
        }
        server.close();
    }
}
