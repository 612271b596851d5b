package turtlelab.node.app;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import turtlelab.common.labclock.LabClock;
import turtlelab.common.labcontrol.LabSocket;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.Closer;
import turtlelab.node.base.TimeSource;
import turtlelab.node.labcontrol.LabControlServer;

/** A cluster of three in this JVM, on ports of the loopback interface. */
final class TrainingCluster implements AutoCloseable {
    /** A client port and a peer port for each node. */
    static final int PORTS = 6;

    private final List<InetSocketAddress> clients;
    private final Closer nodes;

    private TrainingCluster(List<InetSocketAddress> clients, Closer nodes) {
        this.clients = clients;
        this.nodes = nodes;
    }

    /**
     * Starts the nodes; on return their ports are open.
     *
     * @param folder for their data; existing data is reused
     * @param ports as many as {@link #PORTS}
     */
    static TrainingCluster start(Path folder, List<InetSocketAddress> ports) throws Exception {
        int count = ports.size() / 2;
        var peers = ports.subList(count, 2 * count);
        var cluster = IntStream.range(0, count)
                .mapToObj(i -> "node%d=%s".formatted(i, url(peers.get(i))))
                .collect(Collectors.joining(","));
        try (var opening = new Closer()) {
            for (int i = 0; i < count; i++) {
                var name = "node" + i;
                var args = List.of(
                        "--name=" + name,
                        "--data-dir=" + folder.resolve(name),
                        "--listen-client-urls=" + url(ports.get(i)),
                        "--advertise-client-urls=" + url(ports.get(i)),
                        "--listen-peer-urls=" + url(peers.get(i)),
                        "--initial-advertise-peer-urls=" + url(peers.get(i)),
                        "--initial-cluster=" + cluster);
                var settings = FlagSettings.of(FlagParser.parse(args).values(), Map.of());
                var config = NodeConfig.of(settings);
                opening.add(i == 0 ? startWithLabControl(config, folder) : Node.start(config, TimeSource.SYSTEM));
            }
            return new TrainingCluster(ports.subList(0, count), opening.keep());
        }
    }

    private static Node startWithLabControl(NodeConfig config, Path folder) throws Exception {
        var clock = folder.resolve("clock").toString();
        var lab = new LabControlServer(
                Map.of(LabSocket.VARIABLE, "on", LabClock.VARIABLE, clock),
                config.directories().data());
        var node = Node.start(config, lab);
        lab.listen(node.inspector()::handle, node.inspector().engine().activity());
        return node;
    }

    /** Where the nodes listen for clients. */
    List<String> clientUrls() {
        return clients.stream().map(TrainingCluster::url).toList();
    }

    @Override
    public void close() throws Exception {
        nodes.close();
    }

    private static String url(InetSocketAddress address) {
        return "http://127.0.0.1:" + address.getPort();
    }

    /** Finds free ports; holds each until all are found, to avoid duplicates. */
    static List<InetSocketAddress> freePorts() throws IOException {
        var sockets = new ArrayList<ServerSocket>();
        try {
            for (int i = 0; i < PORTS; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream()
                    .map(socket -> (InetSocketAddress) socket.getLocalSocketAddress())
                    .toList();
        } finally {
            for (var socket : sockets) {
                socket.close();
            }
        }
    }
}
