package turtlelab.node.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import turtlelab.node.app.aot.TlsTraining;
import turtlelab.node.app.aot.TrainingClient;
import turtlelab.node.app.aot.TrainingClient.Scope;
import turtlelab.node.app.systemd.SystemdNotifier;

/**
 * The training run that starts three nodes for a few seconds in a temporary folder and sends
 * requests over each protocol. The classes it loads go into the AOT cache that the launcher passes
 * to every later start. Only speed depends on it.
 *
 * <p>Startup opens none of the program's jars as long as all its classes are in the cache, so the
 * run covers the whole startup, from argument parsing on.
 */
public final class AotTraining {
    private AotTraining() {}

    /** Exits the JVM, with status 0 if the training succeeded and 1 if not. */
    public static void main(String[] args) {
        int exit = 1; // The daemon would run until signalled, and the caller is waiting for this
        // process to exit.
        try {
            train();
            exit = 0;
        } catch (Exception e) {
            LoggerFactory.getLogger(AotTraining.class).error("AOT training failed", e);
        } finally {
            System.exit(exit);
        }
    }

    private static void train() throws Exception {
        var folder = Files.createTempDirectory("turtled-rehearsal");
        try {
            var ports = TrainingCluster.freePorts();
            trainCluster(folder, ports, Scope.EACH);
            trainCluster(folder, ports, Scope.HEALTH); // also trains recovery from existing data
            trainDaemon(folder.resolve("daemon"), ports);
        } finally {
            remove(folder);
        }
    }

    private static void trainCluster(Path folder, List<InetSocketAddress> ports, Scope scope) throws Exception {
        try (var nodes = TrainingCluster.start(folder, ports)) {
            TrainingClient.call(scope, nodes.clientUrls());
        }
    }

    /** Runs the whole program as a single node, and notifies a nonexistent systemd socket. */
    private static void trainDaemon(Path folder, List<InetSocketAddress> ports) throws Exception {
        var client = "http://localhost:" + ports.getFirst().getPort(); // a name, to be looked up
        var peer = "http://127.0.0.1:" + ports.getLast().getPort();
        var tls = new TlsTraining(
                folder.resolveSibling("tls"),
                "https://127.0.0.1:" + ports.get(1).getPort());
        var flags = new ArrayList<>(tls.flags());
        var settings = Files.writeString(folder.resolveSibling("conf"), "ETCD_NAME=\"default\"\n");
        flags.addAll(List.of(
                "--env-file=" + settings,
                "--data-dir=" + folder,
                "--listen-client-urls=" + client + "," + tls.url(),
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer));
        Thread.ofPlatform().daemon().name("daemon").start(() -> Main.main(flags.toArray(String[]::new)));
        TrainingClient.call(Scope.HEALTH, List.of(client));
        tls.sendRequests();
        SystemdNotifier.from(Map.of("NOTIFY_SOCKET", folder.resolve("nobody").toString()))
                .ready("");
    }

    private static void remove(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
