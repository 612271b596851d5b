package turtlelab.features.stage;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.join.base.Clock;
import turtlelab.join.srv.DnsJava;
import turtlelab.labctl.dns.Behind;
import turtlelab.labctl.dns.DnsCluster;
import turtlelab.labctl.dns.NodeRecords;
import turtlelab.labctl.dns.provider.Updates;
import turtlelab.labctl.dns.server.DnsServer;
import turtlelab.labctl.dns.server.Misbehaviour;
import turtlelab.labctl.dns.server.Zone;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Programs;
import turtlelab.labctl.render.Progress;

/**
 * A fixture with a name server and a lab that uses it for DNS discovery. It always runs as local processes, on addresses separate from other scenarios. Not thread-safe.
 */
public final class DomainStage implements AutoCloseable {
    public static final String DOMAIN = "lab.test";

    private static final String ADDRESS = "127.0.91.";
    private static final long TTL_SECONDS = 1;
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(60);

    private final DnsServer server;
    private Optional<DnsCluster> cluster = Optional.empty();

    /**
 * Starts the name server, whose records reach the second node with this delay.
 */
    public DomainStage(Duration lateForTheSecond) {
        var misbehaviour =
                new Misbehaviour(
                        Duration.ZERO, Map.of(ADDRESS + 2, lateForTheSecond), 0, Duration.ZERO);
        var zone = new Zone(NodeRecords.name(DOMAIN), TTL_SECONDS, Clock.SYSTEM);
        server =
                DnsServer.open(
                        new InetSocketAddress(ADDRESS + 53, 0), zone, misbehaviour, Clock.SYSTEM);
    }

    /** How to create a cluster. */
    public record Creation(int size, Duration dnsLimit, boolean oneByOne) {}

    /** Creates a cluster as {@code labctl dns-cluster create} does. */
    public void create(Creation creation) throws InterruptedException {
        var created = new DnsCluster(lab(creation.size()), updates(), domain(), Progress.silent());
        cluster = Optional.of(created);
        created.create(
                new DnsCluster.Plan(
                        creation.dnsLimit(), HEALTHY_WITHIN, creation.oneByOne(), true));
    }

    private static LiveLab lab(int size) {
        var home = Programs.home().orElse(Path.of(".."));
        var lab = LabFile.read(home.resolve(LabFile.NAME)).withNodes(size).withDriver("local");
        var nodes = new ArrayList<NodeSpec>();
        for (var node : lab.nodes()) {
            nodes.add(new NodeSpec(node.name(), ADDRESS + (nodes.size() + 1), node.vm()));
        }
        return LiveLab.on(
                lab.withNodes(nodes), new LabFolder(home.resolve("features/target/dns-lab")));
    }

    private DnsCluster.Domain domain() {
        var address = server.address();
        var hostPort = address.getAddress().getHostAddress() + ":" + address.getPort();
        return new DnsCluster.Domain(DOMAIN, hostPort, TTL_SECONDS, this::dns);
    }

    private Updates updates() {
        return new Updates(server.address(), NodeRecords.name(DOMAIN), Optional.empty());
    }

    /**
 * A resolver that queries from this address.
 */
    public DnsJava dns(Optional<String> from) {
        return DnsJava.at(server.address(), from, LIMIT);
    }

    /**
 * The findings of {@code labctl doctor} for the domain.
 */
    public List<String> remarks() throws InterruptedException {
        return new Behind(DOMAIN, dns(Optional.empty()), LIMIT)
                .look().stream().map(Behind.Remark::text).toList();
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
