package turtlelab.system.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.host.HostSystem;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.install.InstallPaths;

/**
 * A program that runs every command of labctl in one bad situation, and prints what a user would hold against it: a
 * stack trace, a long silence, an unannounced request to a server that is not the lab's, or a suggestion that does not
 * parse. It runs only under {@code .ci/lib/isolate}, where every process and every server is its own.
 */
final class CommandTreeWalk {

    /** Longer than etcdctl's own timeout of five seconds and the start of a JVM. */
    private static final Duration MAX_SILENCE = TestTimeouts.ofSeconds(10);

    /** A command that has said what it does may wait longer, such as for a node that starts on a busy host. */
    private static final Duration MAX_PAUSE = TestTimeouts.ofSeconds(30);

    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(120);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final String DECOY = "127.0.0.1:2379";
    private static final Pattern STACK_FRAME = Pattern.compile("(?m)^\\s+at [\\w./$<>]+\\(");

    /** The state of the lab, and the name that the commands are given for a node. */
    enum Situation {
        NO_LAB("turtle3", ""),
        STOPPED_LAB("turtle3", ""),
        NO_QUORUM("turtle3", "start turtle1"),
        BAD_NAME("Turtle_9", "start");

        private final String node;

        /** The command that leads from a stopped lab to this state. */
        private final String start;

        Situation(String node, String start) {
            this.node = node;
            this.start = start;
        }
    }

    private final Situation situation;
    private final Path programs;
    private final Path root;
    private final Path folder;
    private final Path output;

    /** What the running command had printed when it first connected to the decoy. */
    private final AtomicReference<Optional<String>> beforeDecoy = new AtomicReference<>(Optional.empty());

    private CommandTreeWalk(Situation situation, Path labctl, Path root) {
        this.situation = situation;
        this.programs = labctl.resolveSibling("");
        this.root = root;
        this.folder = root.resolve("lab");
        this.output = root.resolve("output");
    }

    /** Takes the situation, the launcher of labctl and an empty folder. Exits with 1 if a command has misbehaved. */
    public static void main(String[] args) throws IOException, InterruptedException {
        var first = ProcessHandle.current().parent().filter(it -> it.pid() == 1);
        if (first.flatMap(it -> it.info().commandLine())
                .filter(it -> it.contains("/isolate "))
                .isEmpty()) {
            throw new IllegalStateException("run this under .ci/lib/isolate");
        }
        var walk = new CommandTreeWalk(Situation.valueOf(args[0]), Path.of(args[1]), Path.of(args[2]));
        walk.protectSystemFolders();
        try (var decoy = new ServerSocket(2379, 50, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().name("decoy").start(() -> walk.serve(decoy));
            System.exit(walk.runAll() ? 0 : 1);
        }
    }

    /**
     * As root, {@code labctl install} and {@code labctl uninstall} would change the machine's own installation. The
     * mounts exist only in the namespace of this walk.
     */
    private void protectSystemFolders() throws IOException, InterruptedException {
        for (var system : List.of("/usr/local", "/etc")) {
            require(new ProcessBuilder("sh", "-c", "mount --rbind $0 $0 && mount -o remount,bind,ro $0", system)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start());
        }
        var paths = InstallPaths.of("root", Map.of());
        for (var path : List.of(paths.programs(), paths.bash(), paths.zsh(), paths.fish())) {
            if (Files.isWritable(path)) {
                throw new IllegalStateException("the walk could change " + path + ", so it does not run");
            }
        }
    }

    private void serve(ServerSocket decoy) {
        while (!decoy.isClosed()) {
            try (var _ = decoy.accept()) {
                var printed = readOutput();
                beforeDecoy.updateAndGet(it -> it.or(() -> Optional.of(printed)));
            } catch (IOException _) { // the walk has ended
                return;
            }
        }
    }

    private boolean runAll() throws IOException, InterruptedException {
        var lines = CommandLines.all().stream()
                .filter(it -> situation != Situation.BAD_NAME || it.contains(CommandLines.NODE))
                .map(it -> it.replace(CommandLines.NODE, situation.node))
                .toList();
        int failed = 0;
        var prepared = "";
        for (var line : lines) {
            if (!fingerprint().equals(prepared)) {
                prepare();
                prepared = fingerprint();
            }
            var problems = judge(line);
            if (!problems.isEmpty()) {
                failed++;
                System.out.printf(
                        "labctl %s: %s%n%s",
                        line, String.join("; ", problems), readOutput().indent(4));
            }
        }
        endProcesses();
        System.out.printf("%s: %d of %d command lines have misbehaved%n", situation, failed, lines.size());
        return failed == 0;
    }

    private List<String> judge(String line) throws IOException, InterruptedException {
        beforeDecoy.set(Optional.empty());
        var problems = new ArrayList<String>();
        var process = start(line.replace(CommandLines.ENDLESS, ""));
        watch(process, line.endsWith(CommandLines.ENDLESS)).ifPresent(problems::add);
        process.destroy();
        if (!process.waitFor(TIMEOUT)) {
            problems.add("does not end on SIGTERM");
            process.destroyForcibly();
        }
        var text = readOutput();
        if (STACK_FRAME.matcher(text).find()) {
            problems.add("prints a stack trace");
        }
        if (beforeDecoy.get().filter(it -> !it.contains(DECOY)).isPresent()) {
            problems.add("connects to " + DECOY + " without saying so");
        }
        problems.addAll(SuggestedCommands.findInvalid(text));
        return problems;
    }

    /** Waits for the end of the command, or for the first output of an endless one. Returns what was wrong. */
    private Optional<String> watch(Process process, boolean isEndless) throws IOException, InterruptedException {
        var end = Deadline.in(TIMEOUT, Clock.SYSTEM);
        var silence = Deadline.in(MAX_SILENCE, Clock.SYSTEM);
        var excused = Duration.ZERO;
        long size = 0;
        while (!process.waitFor(POLL_INTERVAL) && !(isEndless && size > 0)) {
            if (Files.size(output) > size) {
                size = Files.size(output);
                silence = Deadline.in(MAX_PAUSE, Clock.SYSTEM);
            } else if (silence.isOver()) {
                // On a busy machine, the time in which a command gets no CPU is not its own silence.
                var starved = RunQueueTime.of(process.toHandle()).minus(excused);
                if (starved.compareTo(POLL_INTERVAL) < 0) {
                    var limit = size == 0 ? MAX_SILENCE : MAX_PAUSE;
                    return Optional.of("is silent for %d s".formatted(limit.toSeconds()));
                }
                excused = excused.plus(starved);
                silence = Deadline.in(starved, Clock.SYSTEM);
            }
            if (end.isOver()) {
                return Optional.of("does not end");
            }
        }
        return Optional.empty();
    }

    private Process start(String line) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", "exec labctl " + line).directory(folder.toFile());
        var environment = builder.environment();
        environment.keySet().retainAll(Set.of("PATH", "JAVA_HOME", "TURTLE_JAVA_HOME"));
        environment.merge("PATH", programs.toString(), (old, first) -> first + File.pathSeparator + old);
        environment.put("HOME", Files.createDirectories(root.resolve("home")).toString());
        environment.put("LAB_ROSTER", root.resolve("roster").toString());
        environment.put("TURTLE_BUILD", "never");
        environment.put("LANG", "C.UTF-8");
        return builder.redirectInput(HostSystem.emptyInput())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Brings about the situation. The stopped lab is created once, and then copied. */
    private void prepare() throws IOException, InterruptedException {
        endProcesses();
        FileTree.remove(folder);
        Files.writeString(Files.createDirectories(folder).resolve("lab.yaml"), "nodes: 3\n");
        if (situation == Situation.NO_LAB) {
            return;
        }
        var stopped = root.resolve("stopped");
        if (Files.exists(stopped)) {
            copy(stopped, folder.resolve(".lab"));
        } else {
            require(start("up"));
            require(start("stop"));
            endProcesses();
            copy(folder.resolve(".lab"), stopped);
        }
        if (!situation.start.isEmpty()) {
            require(start(situation.start));
        }
    }

    private void copy(Path from, Path to) throws IOException, InterruptedException {
        require(new ProcessBuilder("cp", "-a", from.toString(), to.toString()).start());
    }

    private void require(Process step) throws IOException, InterruptedException {
        if (!step.waitFor(TIMEOUT) || step.exitValue() != 0) {
            throw new IllegalStateException("the situation could not be prepared: " + readOutput());
        }
    }

    /** A text that changes when a command has changed the situation. */
    private String fingerprint() throws IOException {
        var record = folder.resolve(".lab/lab.json");
        var files = Stream.of("lab.yaml", ".lab/certs", ".lab/turtle3/data.replaced", ".lab/warden.d/faults.json")
                .map(it -> folder.resolve(it).toFile().lastModified())
                .toList();
        return otherProcesses() + " " + files + (Files.exists(record) ? Files.readString(record) : "");
    }

    /** The processes that commands have started: the namespace has no others. */
    private static List<ProcessHandle> otherProcesses() {
        return ProcessHandle.allProcesses()
                .filter(it -> it.pid() > ProcessHandle.current().pid())
                .sorted()
                .toList();
    }

    private static void endProcesses() throws InterruptedException {
        Deadline.in(TIMEOUT, Clock.SYSTEM).await(POLL_INTERVAL, () -> {
            var left = otherProcesses();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty();
        });
    }

    private String readOutput() throws IOException {
        return new String(Files.readAllBytes(output), UTF_8);
    }
}
