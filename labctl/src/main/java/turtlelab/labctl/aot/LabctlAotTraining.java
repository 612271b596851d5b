package turtlelab.labctl.aot;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.classroom.lesson.run.LessonAotTraining;
import turtlelab.classroom.web.PageServer;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.grpc.GrpcChannels;
import turtlelab.common.http.SimpleHttp;
import turtlelab.common.tls.Tls;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;

/**
 * The training run that executes the most common commands in a temporary folder. The classes it
 * loads go into the AOT cache that the launcher passes to every later start. Only speed depends on
 * it.
 */
public final class LabctlAotTraining {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String STUB_LAB = """
            ports: {client: %d, peer: %d}
            nodes:
              - {name: turtle1, local: 127.0.0.1, vm: 127.0.0.1}
            """;

    private final Labctl labctl;

    private LabctlAotTraining(Path folder) {
        // None of the user's variables: they may name a seat, a real cluster or a login.
        var environment = Map.of("HOME", folder.toString(), "PATH", "/usr/bin:/bin", "LAB_ROSTER", folder.toString());
        labctl = new Labctl(Labctl.session(environment, folder));
    }

    /** Exits the JVM, with status 0 if every command succeeded. */
    public static void main(String[] args) throws IOException {
        var folder = Files.createTempDirectory("labctl-rehearsal");
        try {
            train(folder);
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("AOT training failed: " + e);
            FileTree.remove(folder);
            System.exit(1); // threads of libraries may still be running
        }
        FileTree.remove(folder);
        Labctl.main("--version"); // The entry point has classes of its own, and exits.
    }

    /** Runs all commands in this folder. */
    public static void train(Path folder) throws IOException, InterruptedException {
        var training = new LabctlAotTraining(folder);
        training.run("init", "config turtle1", "help up", "certs create", "certs show");
        training.run("view --no-open --port 0 --for 300ms");
        fetchPage();
        try (var secured = HttpStubServer.secured(folder)) {
            probe(secured.url(), secured.tls());
        }
        trainClientCommands(folder);
        new LabctlAotTraining(folder.resolve("lesson")).trainLab(folder.resolve("lesson"), true);
    }

    private static void trainClientCommands(Path folder) throws IOException, InterruptedException {
        GrpcChannels.preload();
        LabFolder.preload();
        var training = new LabctlAotTraining(folder.resolve("stub"));
        training.trainLab(folder.resolve("stub"), false);
        training.trainV3();
        training.trainHttp();
    }

    private static void fetchPage() throws IOException {
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var pageServer = PageServer.start(anyPort, "page", _ -> {})) {
            SimpleHttp.send(SimpleHttp.Request.get(pageServer.origin() + "/"), TIMEOUT);
        }
    }

    private void trainV3() throws IOException, InterruptedException {
        try (var node = GrpcStubServer.start()) {
            var ctl = "ctl --dial-timeout=60s --command-timeout=60s --endpoints=" + node.url();
            run(ctl + " put key value", ctl + " get key -w json", ctl + " member list -w table");
        }
    }

    private void trainHttp() throws IOException {
        try (var plain = HttpStubServer.plain()) {
            run("ctl --timeout=60s --total-timeout=60s --endpoints=" + plain.url() + " set k v");
            probe(plain.url(), Tls.NONE);
        }
    }

    /** Runs the commands that inspect a lab, whose only node is a stub. */
    private void trainLab(Path folder, boolean withLesson) throws IOException, InterruptedException {
        try (var node = HttpStubServer.plain();
                var peer = HttpStubServer.plain()) {
            var file = Files.createDirectories(folder).resolve(LabFile.NAME);
            Files.writeString(
                    file,
                    STUB_LAB.formatted(
                            node.socket().getLocalPort(), peer.socket().getLocalPort()));
            var lab = LiveLab.on(LabFile.read(file), LabFolder.beside(file));
            lab.folder().record(lab.spec());
            if (withLesson) {
                LessonAotTraining.begin(lab, labctl.session().context().programLocator());
                run("lesson show");
                expect(ExitCodes.CHECK_FAILED, "lesson check");
            }
            trainStatus(lab);
        }
    }

    /** labctl asks only a node that has a process, so one stands in. The stub's member list makes it unhealthy. */
    private void trainStatus(LiveLab lab) throws IOException, InterruptedException {
        var log = lab.driver().location(lab.spec().nodes().getFirst()).log().onHost();
        var process = new DetachedProcess(Files.createDirectories(log.resolveSibling("")), log);
        process.launch(List.of(), ShellCommand.of("sleep", String.valueOf(TIMEOUT.toSeconds())));
        try {
            expect(ExitCodes.UNHEALTHY, "status");
            run("fault list", "ctl version", "ctl --timeout=60s --total-timeout=60s set k v");
        } finally {
            process.kill();
        }
    }

    /** Sends the requests that `up` and `status` send to a node. */
    private static void probe(String url, Tls tls) throws IOException {
        var node = new NodeClient(
                ClientConfig.of(List.of(url), TIMEOUT).with(ClientCredentials.of(tls, Optional.empty())));
        for (var response : List.of(node.health(), node.status(), node.members())) {
            if (response instanceof NodeResult.Failure<?>(var why)) {
                throw new IOException(why);
            }
        }
    }

    private void run(String... lines) throws IOException {
        for (var line : lines) {
            expect(ExitCodes.OK, line);
        }
    }

    private void expect(int expected, String line) throws IOException {
        int exit = labctl.run(line.split(" ", -1));
        if (exit != expected) {
            throw new IOException("`labctl %s` exited with status %d".formatted(line, exit));
        }
    }
}
