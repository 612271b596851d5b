package turtlelab.drivers.local;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.LockFile;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProcessCommands;
import turtlelab.common.host.ProcessTable;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.api.NodeProcess;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A daemon on this host, recorded in a PID file in its directory. It leads its own session, so
 * neither Ctrl-C nor closing labctl's terminal affects it, and it inherits none of labctl's
 * streams.
 */
public final class DetachedProcess {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    private final Path home;
    private final Path log;
    private final PidFile pidFile;
    private final ProcessTable processes = ProcessTable.OF_HOST;

    /** Refers to the daemon of this directory, whether or not it is running. */
    public DetachedProcess(Path home, Path log) {
        this(home, log, "pid");
    }

    DetachedProcess(Path home, Path log, String pidFileName) {
        this.pidFile = new PidFile(home.resolve(pidFileName));
        this.home = home;
        this.log = log;
    }

    /**
     * Starts the daemon. Concurrent callers launch only one.
     *
     * @param prefix a command that execs the daemon, such as {@code nsenter}; may be empty
     */
    public void launch(List<String> prefix, ShellCommand daemon) {
        launch(prefix, daemon, _ -> {});
    }

    /** The same, with last changes to the daemon's input or environment. */
    public void launch(List<String> prefix, ShellCommand daemon, Consumer<ProcessBuilder> setup) {
        try (var _ = LockFile.acquire(home.resolve("launching"))) {
            if (process().isEmpty()) {
                start(prefix, daemon, setup);
            }
        } catch (IOException e) {
            throw new CommandFailedException(daemon, String.valueOf(e.getMessage()));
        }
    }

    private void start(List<String> prefix, ShellCommand daemon, Consumer<ProcessBuilder> setup) throws IOException {
        DebugLog.traceCommand(daemon.args());
        var output = Redirect.appendTo(log.toFile());
        var builder = new ProcessBuilder(detached(prefix, daemon))
                .directory(home.toFile())
                .redirectInput(HostSystem.emptyInput())
                .redirectOutput(output)
                .redirectError(output);
        builder.environment().keySet().removeIf(DetachedProcess::affectsDaemon);
        builder.environment().putAll(daemon.environment());
        setup.accept(builder);
        var record = pidFile().path();
        Files.deleteIfExists(record);
        var process = builder.start();
        var stat = processes.lookup(process.pid());
        if (stat.isPresent()) {
            AtomicFile.write(record, PidFile.format(stat.get().identity(), home));
        }
    }

    /** The daemon, if running. The PID file in a copied directory belongs to another lab. */
    public Optional<NodeProcess> process() {
        var record = pidFile();
        return record.process().filter(it -> !record.isCopied() && processes.runsIn(it.pid(), home, log));
    }

    public boolean isRunning() {
        return process().isPresent();
    }

    /** Polls until the condition holds; false if the daemon exits or the timeout is over first. */
    public boolean awaitReady(Duration timeout, BooleanSupplier isReady) throws InterruptedException {
        var _ = Deadline.in(timeout, Clock.SYSTEM).await(POLL_INTERVAL, () -> isReady.getAsBoolean() || !isRunning());
        return isReady.getAsBoolean();
    }

    /**
     * Kills the daemon and waits for its exit, unless it is the calling process.
     *
     * @throws LabException if it does not exit
     */
    public void kill() throws InterruptedException {
        var handle = process().flatMap(it -> ProcessHandle.of(it.pid()));
        if (handle.isEmpty() || handle.get().equals(ProcessHandle.current())) {
            return;
        }
        handle.get().destroyForcibly();
        if (!Deadline.in(KILL_TIMEOUT, Clock.SYSTEM).await(POLL_INTERVAL, () -> !isRunning())) {
            throw LabException.unavailable("process %d, whose log is %s, does not exit after SIGKILL"
                    .formatted(handle.get().pid(), log));
        }
    }

    private List<String> detached(List<String> prefix, ShellCommand daemon) {
        var args = new ArrayList<>(ProcessCommands.detachPrefix());
        args.addAll(prefix);
        args.addAll(pidFile().wrap(daemon.args()));
        return args;
    }

    /** Whether this variable of the caller's shell would change the daemon's behaviour. */
    private static boolean affectsDaemon(String variable) {
        return variable.startsWith("ETCD_") || variable.startsWith("LAB_");
    }

    /** The file that records the daemon. */
    public PidFile pidFile() {
        return pidFile;
    }
}
