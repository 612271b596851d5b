package turtlelab.node.differential;

import static turtlelab.common.fixture.Eventually.eventually;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.common.fixture.RealComponents;
import turtlelab.common.fixture.SingleMember;
import turtlelab.common.fixture.TestNetwork;
import turtlelab.node.app.TestNode;

/** A new cluster of one member, with the IDs that etcd derives from its default name and URLs. */
public record OracleServer(String url, AutoCloseable server) implements AutoCloseable {

    /** These are also the defaults that the fixtures change. */
    private static final List<String> ETCD_DEFAULTS = List.of(
            "--name=default",
            "--advertise-client-urls=http://localhost:2379",
            "--initial-advertise-peer-urls=http://localhost:2380",
            "--initial-cluster=default=http://localhost:2380",
            "--heartbeat-interval=100",
            "--election-timeout=1000");

    /** Starts a whole node in this JVM. */
    public static OracleServer startNode(Path folder, String... flags) throws Exception {
        var node = new TestNode(folder, TestNetwork.allocate(), 1);
        node.start("", withDefaults(flags));
        try {
            eventually("the node has started", () -> SingleMember.hasStarted(node.clientUrl()));
        } catch (AssertionError e) {
            node.close();
            throw e;
        }
        return new OracleServer(node.clientUrl(), node);
    }

    public static OracleServer startEtcd(Path folder, String... flags) throws InterruptedException {
        return start(RealComponents.etcd(), folder, flags);
    }

    static OracleServer start(String program, Path folder, String... flags) throws InterruptedException {
        var member = SingleMember.start(program, folder, withDefaults(flags));
        return new OracleServer(member.url(), member);
    }

    private static String[] withDefaults(String... flags) {
        return Stream.concat(ETCD_DEFAULTS.stream(), Stream.of(flags)).toArray(String[]::new);
    }

    public InetSocketAddress address() {
        var uri = URI.create(url);
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }

    @Override
    public void close() throws Exception {
        server.close();
    }
}
