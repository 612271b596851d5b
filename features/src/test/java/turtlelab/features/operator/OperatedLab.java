package turtlelab.features.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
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
import turtlelab.drivers.exec.FileTree;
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
    private final StringBuilder transcript = new StringBuilder();
    private final Map<String, String> variables = new HashMap<>(Map.of("ETCDCTL_API", "3"));

    OperatedLab(Path folder, String engine) throws IOException {
        this.folder = folder.toRealPath();
        this.engine = engine;
        lab = new CommandLineLab(folder);
        lab.export("TURTLED_JIT", "c1");
    }

    /** Creates the lab, with a quota that is quick to fill and passwords that are quick to check. */
    void create(int nodes) {
        var result =
                labctl("up %d --engine %s --set quota-backend-bytes=4M --set bcrypt-cost=4".formatted(nodes, engine));
        assertThat(result.exitCode()).isZero();
    }

    /** Runs labctl inside this JVM, since starting one for each command would triple the cost of a seed. */
    CommandLineLab.Result labctl(String line) {
        var output = new ByteArrayOutputStream();
        var print = new PrintStream(output, true, UTF_8);
        var environment = new HashMap<>(System.getenv());
        environment.putAll(variables);
        environment.put("LAB_ROSTER", folder.toString());
        var session = Labctl.session(environment, folder)
                .with(new StdStreams(InputStream.nullInputStream(), print, print), Terminal.none());
        // etcdctl resolves a file against the JVM's folder, and not against the session's.
        int exitCode = new Labctl(session)
                .run(line.replace("snapshot save ", "snapshot save " + folder + "/")
                        .split(" ", -1));
        return record("labctl " + line, new CommandLineLab.Result(exitCode, output.toString(UTF_8)));
    }

    /** Runs a line of the shell, which may fail. */
    void shell(String line) throws IOException, InterruptedException {
        record(line, lab.finish(lab.startScript(line, "output")));
    }

    /** Ends a command of labctl as soon as it has printed this text. */
    void interrupt(String line, String text) throws IOException, InterruptedException {
        var command = lab.start(line);
        eventually("the command prints " + text, () -> lab.output().contains(text) || !command.isAlive());
        command.destroy();
        record("labctl %s  # interrupted at '%s'".formatted(line, text), lab.finish(command));
    }

    private CommandLineLab.Result record(String line, CommandLineLab.Result result) {
        note("$ %s%n%s(exit code %d)".formatted(line, result.output(), result.exitCode()));
        return result;
    }

    ShellOutput etcdctl(int node, String line) {
        var options = "--endpoints=%s --dial-timeout=%2$ds --command-timeout=%2$ds "
                .formatted(lab.clientUrl(node), REQUEST_SECONDS);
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
        var data = folder.resolve(".lab/turtle" + node + "/data");
        FileTree.remove(data);
        var line = "snapshot restore %s --data-dir %s%s".formatted(folder.resolve("first.db"), data, flags);
        if (engine.equals("etcd")) {
            change(node, line);
        } else {
            labctl("etcdutl " + line);
        }
    }

    String peerUrl(int node) {
        return "http://%s:2380".formatted(lab.address(node));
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
        killAll();
        assertThat(labctl("down").exitCode()).isZero();
    }
}
