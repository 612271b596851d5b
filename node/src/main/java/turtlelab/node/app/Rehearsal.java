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
import turtlelab.node.app.practice.Caller;
import turtlelab.node.app.practice.Caller.Part;
import turtlelab.node.app.practice.TlsPractice;
import turtlelab.node.app.supervisor.Supervisor;

/**
 * The training run that starts three nodes for a few seconds in a temporary folder and sends requests over each protocol. The classes it loads go into the AOT cache that the launcher passes to every later start. Only speed depends on it. <p>Startup opens none of the program's jars as long as all its classes are in the cache, so the run covers the whole startup, from argument parsing on.
 */
public final class Rehearsal {
    private Rehearsal() {}

    /**
 * Exits the JVM, with status 0 if the training succeeded and 1 if not.
 */
    public static void main(String[] args) {
        int exit = 1; // The daemon would run until signalled, and the caller is waiting for this process to exit.
        try {
            rehearse();
            exit = 0;
        } catch (Exception e) {
            LoggerFactory.getLogger(Rehearsal.class).error("AOT training failed", e);
        } finally {
            System.exit(exit);
        }
    }

    private static void rehearse() throws Exception {
        var folder = Files.createTempDirectory("turtled-rehearsal");
        try {
            var ports = RehearsedNodes.freePorts();
            play(folder, ports, Part.EACH);
            play(folder, ports, Part.HEALTH); // also trains recovery from existing data
            playAsDaemon(folder.resolve("daemon"), ports);
        } finally {
            remove(folder);
        }
    }

    private static void play(Path folder, List<InetSocketAddress> ports, Part part)
            throws Exception {
        try (var nodes = RehearsedNodes.start(folder, ports)) {
            Caller.call(part, nodes.clientUrls());
        }
    }

    /**
 * Runs the whole program as a single node, and notifies a nonexistent systemd socket.
 */
    private static void playAsDaemon(Path folder, List<InetSocketAddress> ports) throws Exception {
        var client = "http://localhost:" + ports.getFirst().getPort(); // a name, to be looked up
        var peer = "http://127.0.0.1:" + ports.getLast().getPort();
        var tls =
                new TlsPractice(
                        folder.resolveSibling("tls"),
                        "https://127.0.0.1:" + ports.get(1).getPort());
        var words = new ArrayList<>(tls.flags());
        var settings = Files.writeString(folder.resolveSibling("conf"), "ETCD_NAME=\"default\"\n");
        words.addAll(
                List.of(
                        "--env-file=" + settings,
                        "--data-dir=" + folder,
                        "--listen-client-urls=" + client + "," + tls.url(),
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer));
        Thread.ofPlatform().daemon().name("daemon").start(() -> Main.run(words));
        Caller.call(Part.HEALTH, List.of(client));
        tls.ask();
        Supervisor.in(Map.of("NOTIFY_SOCKET", folder.resolve("nobody").toString())).ready("");
    }

    private static void remove(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
