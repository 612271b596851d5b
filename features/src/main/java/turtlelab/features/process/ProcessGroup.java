package turtlelab.features.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.host.HostSystem;
import turtlelab.common.host.ProcessCommands;
import turtlelab.common.host.ProcessSearch;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.ExitWatchdog;
import turtlelab.features.base.Skip;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.Signal;

/**
 * A command and all processes that it starts. They are signalled together, and killed when the
 * command exits, when the group is closed, or when this JVM ends. Windows has neither groups nor signals, so
 * there the command and its descendants can only be killed.
 */
public final class ProcessGroup implements AutoCloseable {
    private static final Duration SIGNAL_TIMEOUT = TestTimeouts.ofSeconds(10);

    private static final Duration READ_INTERVAL = Duration.ofMillis(5);

    private final Process leader;
    private final ExitWatchdog watchdog;
    private final ProcessOutput output;
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    private ProcessGroup(Process leader, OutputListener listener) {
        this.leader = leader;
        this.output = listener.output();
        this.watchdog = ExitWatchdog.start(killCommand(Signal.KILL));
        Thread.ofPlatform().daemon().name("command-output").start(() -> follow(listener));
    }

    /** Skips the scenario on a host that cannot pause a process, or ask it to end. */
    public static void skipWithoutSignals(String action) {
        Skip.unless(!HostSystem.isWindows(), action + " needs signals, which Windows lacks: use WSL 2");
    }

    /** Starts the command with only its own environment, and with stdout and stderr merged. */
    public static ProcessGroup start(ShellCommand command) {
        return start(command, HostSystem.emptyInput(), new OutputTail());
    }

    /** Starts a script in such a way that {@link #terminate} can end it gracefully. */
    public static ProcessGroup startSupervised(ShellScript script, OutputListener listener) {
        return HostSystem.isWindows()
                ? start(script.command(), HostSystem.emptyInput(), listener)
                : start(script.supervisedCommand(), ProcessBuilder.Redirect.PIPE, listener);
    }

    private static ProcessGroup start(ShellCommand command, ProcessBuilder.Redirect input, OutputListener listener) {
        var args = new ArrayList<>(ProcessCommands.detachPrefix());
        args.addAll(command.args());
        DebugLog.traceCommand(args);
        var builder = new ProcessBuilder(args).redirectErrorStream(true);
        builder.redirectInput(input);
        Optional.ofNullable(command.folder()).ifPresent(it -> builder.directory(it.toFile()));
        builder.environment().clear();
        builder.environment().putAll(command.environment());
        try {
            return new ProcessGroup(builder.start(), listener);
        } catch (IOException e) {
            throw new CommandFailedException(command, String.valueOf(e.getMessage()));
        }
    }

    /** Starts a labctl command, which ignores the user's seat and etcdctl settings. */
    public static ProcessGroup labctl(List<String> args, Map<String, String> variables) {
        var command = ChildJvm.labctl(args);
        var environment = withoutClusterVariables(command.environment());
        environment.putAll(variables);
        return start(command.with(environment));
    }

    /** A copy without the variables that would point a client at another cluster. */
    public static Map<String, String> withoutClusterVariables(Map<String, String> environment) {
        var copy = new HashMap<>(environment);
        copy.keySet().removeIf(it -> it.startsWith("ETCDCTL_") || it.equals(Seat.VARIABLE));
        return copy;
    }

    /** Polls the pipe, because a blocking read could not tell when the pipe was last empty. */
    private void follow(OutputListener listener) {
        try (var in = leader.getInputStream()) {
            for (boolean isAlive = true; isAlive; ) {
                listener.beforeRead();
                isAlive = leader.isAlive();
                var bytes = in.readNBytes(in.available());
                listener.onRead(bytes);
                if (bytes.length == 0) {
                    var _ = leader.waitFor(READ_INTERVAL);
                }
            }
            listener.onExit(leader.exitValue());
            send(Signal.KILL);
            watchdog.close();
            exitCode.complete(leader.exitValue());
        } catch (IOException | InterruptedException | RuntimeException e) {
            exitCode.completeExceptionally(e);
        }
    }

    /**
     * Sends SIGTERM to all processes of a supervised command, and waits until the last of them has exited.
     *
     * @return false if one is still running after this long
     */
    public boolean terminate(Duration limit) {
        if (HostSystem.isWindows()) {
            close();
            return true;
        }
        if (leader.isAlive()) {
            var _ = new LocalShell(SIGNAL_TIMEOUT).run(ShellCommand.of("sh", "-c", "kill -s USR1 " + leader.pid()));
            signal(Signal.TERM);
            signal(Signal.CONT);
        }
        if (!Waits.until(
                limit, () -> ProcessSearch.inGroup(leader.pid()).stream().allMatch(leader.toHandle()::equals))) {
            return false;
        }
        try {
            leader.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return await(limit).isPresent();
    }

    /** Signals the group, unless its command has exited. */
    public void signal(Signal signal) {
        if (leader.isAlive()) {
            send(signal);
        }
    }

    private void send(Signal signal) {
        if (!HostSystem.isWindows()) {
            var _ = new LocalShell(SIGNAL_TIMEOUT).run(killCommand(signal));
        } else if (leader.isAlive() && (signal == Signal.KILL || signal == Signal.TERM)) {
            var descendants = leader.descendants().toList();
            leader.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** A command that has only just started has no group yet. */
    private ShellCommand killCommand(Signal signal) {
        if (HostSystem.isWindows()) {
            return ShellCommand.of("taskkill", "/F", "/T", "/PID", String.valueOf(leader.pid()));
        }
        var script = "kill -s %s -- -%d" + (leader.isAlive() ? " || kill -s %1$s %2$d" : "");
        return ShellCommand.of("sh", "-c", script.formatted(signal, leader.pid()));
    }

    /** Waits for the exit code; empty if the command is still running after this long. */
    public OptionalInt await(Duration limit) {
        return Waits.until(limit, exitCode::isDone) ? OptionalInt.of(exitCode.join()) : OptionalInt.empty();
    }

    /** The end of what it has written. */
    public String output() {
        return output.text();
    }

    /** A view of its output, which grows while it writes. */
    public ProcessOutput outputView() {
        return output;
    }

    /** The command's process and its descendants. */
    public List<Long> pids() {
        return Stream.concat(Stream.of(leader.pid()), leader.descendants().map(ProcessHandle::pid))
                .toList();
    }

    /** Kills all its processes, even if the thread was interrupted. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        if (leader.isAlive()) {
            var descendants = leader.descendants().toList(); // some may have left the group
            send(Signal.KILL);
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
        var _ = await(SIGNAL_TIMEOUT);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
