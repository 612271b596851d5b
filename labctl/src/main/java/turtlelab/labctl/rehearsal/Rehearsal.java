package turtlelab.labctl.rehearsal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import turtlelab.classroom.web.Site;
import turtlelab.drivers.exec.Tree;
import turtlelab.join.base.Http;
import turtlelab.join.tls.Tls;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.client.NodeClient;

/**
 * The training run that executes the most common commands in a temporary folder. The classes it loads go into the AOT cache that the launcher passes to every later start. Only speed depends on it.
 */
public final class Rehearsal {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Labctl labctl;

    private Rehearsal(Path folder) {
        // None of the user's variables: they may name a seat, a real cluster or a login.
        var environment = Map.of("HOME", folder.toString(), "PATH", "/usr/bin:/bin");
        labctl = new Labctl(Labctl.session(environment, folder));
    }

    /**
 * Exits the JVM, with status 0 if every command succeeded.
 */
    public static void main(String[] args) throws IOException {
        var folder = Files.createTempDirectory("labctl-rehearsal");
        int exit = 1;
        try {
            play(folder);
            exit = 0;
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("AOT training failed: " + e);
        } finally {
            Tree.remove(folder);
        }
        System.exit(exit); // threads of libraries may still be running
    }

    static void play(Path folder) throws IOException, InterruptedException {
        var rehearsal = new Rehearsal(folder);
        rehearsal.type("init", "config turtle1", "help up", "certs create", "certs show");
        rehearsal.type("view --no-open --port 0 --for 300ms");
        fetchAPage();
        rehearsal.speakV3();
        rehearsal.speakHttp(folder);
    }

    private static void fetchAPage() throws IOException {
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var site = Site.start(anyPort, "page", _ -> {})) {
            Http.send(Http.Request.get(site.origin() + "/"), LIMIT);
        }
    }

    private void speakV3() throws IOException, InterruptedException {
        try (var node = GrpcStandIn.start()) {
            var ctl = "ctl --dial-timeout=60s --command-timeout=60s --endpoints=" + node.url();
            type(ctl + " put key value", ctl + " get key -w json", ctl + " member list -w table");
        }
    }

    private void speakHttp(Path folder) throws IOException {
        try (var plain = HttpStandIn.plain();
                var secured = HttpStandIn.secured(folder)) {
            type("ctl --timeout=60s --total-timeout=60s --endpoints=" + plain.url() + " set k v");
            ask(plain.url(), Tls.NONE);
            ask(secured.url(), secured.tls());
        }
    }

    /**
 * Sends the requests that `up` and `status` send to a node.
 */
    private static void ask(String url, Tls tls) throws IOException {
        try (var http = NodeClient.transport(tls)) {
            var node = new NodeClient(http, url, LIMIT);
            for (var answer : List.of(node.health(), node.status(), node.members())) {
                if (answer instanceof Answer.Missing<?>(var why)) {
                    throw new IOException(why);
                }
            }
        }
    }

    private void type(String... lines) throws IOException {
        for (var line : lines) {
            int exit = labctl.run(line.split(" ", -1));
            if (exit != 0) {
                throw new IOException("`labctl %s` exited with status %d".formatted(line, exit));
            }
        }
    }
}
