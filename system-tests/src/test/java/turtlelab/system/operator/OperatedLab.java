package turtlelab.system.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.RealComponents;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.features.fixture.CommandLineLab;
import turtlelab.labctl.cli.Labctl;
import turtlelab.labctl.render.Terminal;

/** A lab as its operator sees it: a terminal with labctl and the real etcdctl. It keeps a transcript for failures. */
final class OperatedLab implements AutoCloseable {
    static final int MAX_NODES = 7;

    /** Longer than a stall of the host. Nodes without a quorum make etcdctl wait this long. */
    private static final long REQUEST_SECONDS = TestTimeouts.seconds(3);

    private final Path folder;
    private final String engine;
    private final CommandLineLab lab;
    private final Firewall firewall;
    private final AccessDenials denials = new AccessDenials(this::note);
    private final long startNanos = System.nanoTime();
    private final StringBuilder transcript = new StringBuilder();
    private final Map<String, String> variables = new HashMap<>(Map.of("ETCDCTL_API", "3"));
    private boolean usesTls;

    OperatedLab(Path folder, String engine) throws IOException {
        this.folder = folder.toRealPath();
        this.engine = engine;
        lab = new CommandLineLab(folder);
        lab.export("TURTLED_JIT", "c1");
        variables.put("TURTLED_JIT", "c1");
        firewall = new Firewall(lab.network().prefix());
    }

    /** Creates the lab with these arguments of {@code labctl up}. */
    void create(String arguments) {
        usesTls = arguments.contains("--tls");
        succeed("up " + arguments + " --engine " + engine);
    }

    /** Runs a command of labctl that must exit with 0, and returns its output. */
    String succeed(String line) {
        var result = labctl(line);
        assertThat(result.exitCode()).as("labctl %s%n%s", line, result.output()).isZero();
        return result.output();
    }

    /** Runs labctl inside this JVM, since starting one for each command would triple the cost of a seed. */
    CommandLineLab.Result labctl(String line) {
        return labctl(line, "");
    }

    /** Runs labctl with this standard input. */
    CommandLineLab.Result labctl(String line, String input) {
        if (!denials.prefix().isEmpty()) {
            return runUnprivileged(line);
        }
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        var environment = new HashMap<>(System.getenv());
        environment.putAll(variables);
        environment.put("LAB_ROSTER", folder.toString());
        var session = Labctl.session(environment, folder)
                .with(new StdStreams(new ByteArrayInputStream(input.getBytes(UTF_8)), print, print), Terminal.none());
        // etcdctl resolves a file against the JVM's folder, and not against the session's.
        int exitCode = new Labctl(session)
                .run(line.replace("snapshot save ", "snapshot save " + folder + "/")
                        .split(" ", -1));
        return record("labctl " + line, new CommandLineLab.Result(exitCode, output.toString(UTF_8)));
    }

    private CommandLineLab.Result runUnprivileged(String line) {
        try {
            return record("labctl " + line, lab.finish(lab.startScript(denials.prefix() + "labctl " + line, "output")));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a line of the shell, which may fail. */
    void shell(String line) throws IOException, InterruptedException {
        record(line, lab.finish(lab.startScript(line, "output")));
    }

    /** Ends a command of labctl as soon as it has printed this text, and returns its output. */
    String interrupt(String line, String text) throws IOException, InterruptedException {
        var command = lab.start(line);
        eventually("the command prints " + text, () -> lab.output().contains(text) || !command.isAlive());
        command.destroy();
        return record("labctl %s  # interrupted at '%s'".formatted(line, text), lab.finish(command))
                .output();
    }

    private CommandLineLab.Result record(String line, CommandLineLab.Result result) {
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        note("$ %s%n%s(exit code %d, at %d s)".formatted(line, result.output(), result.exitCode(), seconds));
        return result;
    }

    ShellOutput etcdctl(int node, String line) {
        var options = "--endpoints=%s --dial-timeout=%2$ds --command-timeout=%2$ds "
                .formatted(clientUrl(node), REQUEST_SECONDS);
        if (usesTls) {
            options += "--cacert=%1$s/ca.pem --cert=%1$s/client-root.pem --key=%1$s/client-root.key "
                    .formatted(".lab/certs");
        }
        var args = new ArrayList<>(List.of((options + line).split(" ", -1)));
        args.addFirst(RealComponents.etcdctl());
        return new LocalShell(TestTimeouts.ofSeconds(60))
                .run(ShellCommand.of(args).with(variables).in(folder));
    }

    /** Sends a change, and repeats it while a young cluster refuses changes. Returns whether it was acknowledged. */
    boolean change(int node, String line) throws InterruptedException {
        var last = new AtomicReference<ShellOutput>();
        Deadline.in(TestTimeouts.ofSeconds(6), Clock.SYSTEM).await(Duration.ofMillis(500), () -> {
            last.set(etcdctl(node, line));
            return !last.get().err().contains("unhealthy cluster");
        });
        note("$ etcdctl %s  # at turtle%d%n%s"
                .formatted(line, node, (last.get().out() + last.get().err()).strip()));
        return last.get().succeeded();
    }

    void logIn(String user) {
        variables.put("ETCDCTL_USER", user);
        lab.export("ETCDCTL_USER", user);
    }

    /** Runs the restore command of the lab's engine. */
    void restore(int node, String flags) throws InterruptedException {
        var files = files(node);
        files.deleteData();
        var line = "snapshot restore %s --data-dir %s%s".formatted(folder.resolve("first.db"), files.data(), flags)
                + files.get("wal-dir").map(it -> " --wal-dir " + it).orElse("");
        if (runsEtcd()) {
            change(node, line);
        } else {
            labctl("etcdutl " + line);
        }
    }

    /** Sets a flag in a node's settings file, or removes it if there is no value. */
    void edit(int node, String flag, Optional<String> value) throws IOException {
        note("# the settings of turtle%d: %s %s"
                .formatted(node, flag, value.map(it -> "= " + it).orElse("is removed")));
        files(node).set(flag, value);
    }

    /** Moves the data-dir or wal-dir of a stopped node, changes the setting to match, and returns the new place. */
    Path moveDirectory(int node, String flag) throws IOException {
        var files = files(node);
        var source = flag.equals("wal-dir") ? files.wal() : files.data();
        var target = Files.createTempDirectory(Files.createDirectories(files.otherDisk()), "moved")
                .resolve(flag);
        if (Files.exists(source)) {
            Files.move(source, target);
        }
        edit(node, flag, Optional.of(target.toString()));
        return target;
    }

    Path folder() {
        return folder;
    }

    NodeFiles files(int node) {
        return new NodeFiles(folder, node);
    }

    AccessDenials denials() {
        return denials;
    }

    Firewall firewall() {
        return firewall;
    }

    boolean runsEtcd() {
        return engine.equals("etcd");
    }

    /** The path of the engine's database within a data directory. */
    String databaseName() {
        return runsEtcd() ? "member/snap/db" : "member/state.mv";
    }

    String scheme() {
        return usesTls ? "https" : "http";
    }

    String address(int node) {
        return lab.address(node);
    }

    /** An address of the lab's network to which this node can move. */
    String spareAddress(int node) {
        return lab.address(200 + node);
    }

    String peerUrl(int node) {
        return readUrl(node, "listen-peer-urls", 2380);
    }

    String clientUrl(int node) {
        return readUrl(node, "listen-client-urls", 2379);
    }

    /** The URL in the node's settings file if it is valid, and otherwise the one that the lab gives the node. */
    private String readUrl(int node, String flag, int port) {
        return files(node)
                .get(flag)
                .filter(it -> it.startsWith(scheme() + "://" + lab.network().prefix() + "."))
                .orElseGet(() -> "%s://%s:%d".formatted(scheme(), address(node), port));
    }

    /** The number of the node that has or would have this peer URL; otherwise 0. */
    int nodeAt(String url) {
        return IntStream.rangeClosed(1, MAX_NODES)
                .filter(it -> peerUrl(it).equals(url))
                .findFirst()
                .orElse(0);
    }

    /** The numbers of the nodes that have a folder. */
    List<Integer> nodes() {
        return IntStream.rangeClosed(1, MAX_NODES)
                .filter(it -> Files.isDirectory(folder.resolve(".lab/turtle" + it)))
                .boxed()
                .toList();
    }

    /**
     * The lab's daemons, by the name of the folder in which each runs. A launcher's short-lived children are left out.
     */
    Map<String, ProcessHandle> findProcesses() {
        var found = new TreeMap<String, ProcessHandle>();
        for (var process : ProcessHandle.allProcesses().toList()) {
            var home = homeOf(process);
            if (home.isPresent() && !home.equals(process.parent().flatMap(this::homeOf))) {
                found.put(home.get(), process);
            }
        }
        return found;
    }

    private Optional<String> homeOf(ProcessHandle process) {
        try {
            var home = Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"));
            return folder.resolve(".lab").equals(home.getParent())
                    ? Optional.of(home.getFileName().toString())
                    : Optional.empty();
        } catch (IOException _) { // it has ended, or is another user's
            return Optional.empty();
        }
    }

    /** Kills all processes of the lab, as a power cut would. */
    void killAll() {
        eventually("the lab's processes have ended", () -> {
            var left = findProcesses().values();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
    }

    synchronized void note(String text) {
        transcript.append(text).append('\n');
    }

    String transcript() {
        return transcript.toString();
    }

    @Override
    public void close() {
        try (firewall) {
            killAll();
        }
        denials.allowAll();
        succeed("down");
    }
}
