package turtlelab.node.differential;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import turtlelab.common.base.TestFork;
import turtlelab.node.app.Node;
import turtlelab.node.app.NodeConfig;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.TimeSource;

/** A whole node in this JVM, as {@code turtled} would start it. */
public final class InProcessNode implements OracleServer {
    private static final String HOST = "127.6.%d.13".formatted(TestFork.number());
    private static final int START_SECONDS = 20;

    private final Node node;

    private InProcessNode(Node node) {
        this.node = node;
    }

    /** Returns when it serves. */
    public static InProcessNode start(Path dataDir, String... more) throws Exception {
        var client = "http://" + HOST + ":2379";
        var flags =
                new ArrayList<>(
                        List.of(
                                "--data-dir=" + dataDir.resolve("data"),
                                "--listen-client-urls=" + client,
                                "--listen-peer-urls=http://" + HOST + ":2380",
                                "--advertise-client-urls=http://localhost:2379",
                                "--initial-advertise-peer-urls=http://localhost:2380"));
        flags.addAll(List.of(more));
        var settings = FlagSettings.of(FlagParser.parse(flags).values(), Map.of());
        var node = new InProcessNode(Node.start(NodeConfig.of(settings), TimeSource.SYSTEM));
        node.awaitVersion();
        return node;
    }

    @Override
    public InetSocketAddress address() {
        return new InetSocketAddress(HOST, 2379);
    }

    /** Waits for the cluster version, the last step of a new node's startup. */
    private void awaitVersion() throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!node.replica().state().clusterVersion().equals("3.4.0")) {
            if (System.nanoTime() > deadline) {
                close();
                throw new IllegalStateException("no version within " + START_SECONDS + " s");
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Override
    public void close() throws Exception {
        node.close();
    }
}
