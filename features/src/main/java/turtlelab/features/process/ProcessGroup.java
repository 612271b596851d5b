package turtlelab.features.process;

import java.io.File;
import java.io.IOException;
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
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.local.DetachedProcess;
import turtlelab.drivers.local.ExitWatchdog;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.ChildJvm;
import turtlelab.labctl.lab.Seat;
import turtlelab.labctl.lab.Signal;

/**
 * A command and all processes that it starts. They are signalled together, and killed when the
 * command exits, when the group is closed, or when this JVM ends.
 */
public final class ProcessGroup implements AutoCloseable {
    private static final Duration SIGNAL_TIMEOUT = TestTimeouts.ofSeconds(10);

    private final Process leader;
    private final ExitWatchdog watchdog;
    private final OutputTail output = new OutputTail();
    private final CompletableFuture<Integer> exitCode;

    private ProcessGroup(Process leader) {
        this.leader = leader;
        this.watchdog = ExitWatchdog.start(killCommand(Signal.KILL));
        var reader = Thread.ofPlatform().daemon().name("command-output").start(this::readOutput);
        this.exitCode = leader.onExit().thenApply(_ -> finish(reader));
    }

    /** Starts the command with only its own environment, and with stdout and stderr merged. */
    public static ProcessGroup start(ShellCommand command) {
        var args = new ArrayList<>(DetachedProcess.detachPrefix());
        args.addAll(command.args());
        DebugLog.traceCommand(args);
        var builder = new ProcessBuilder(args).redirectErrorStream(true);
        builder.redirectInput(new File("/dev/null"));
        Optional.ofNullable(command.folder()).ifPresent(it -> builder.directory(it.toFile()));
        builder.environment().clear();
        builder.environment().putAll(command.environment());
        try {
            return new ProcessGroup(builder.start());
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

    private void readOutput() {
        try (var in = leader.getInputStream()) {
            in.transferTo(output);
        } catch (IOException _) { // closed after the exit
            return;
        }
    }

    private int finish(Thread reader) {
        send(Signal.KILL);
        watchdog.close();
        Waits.run(() -> reader.join(TestTimeouts.ofSeconds(1))); // a daemon may keep the pipe open
        return leader.exitValue();
    }

    /** Signals the group, unless its command has exited. */
    public void signal(Signal signal) {
        if (leader.isAlive()) {
            send(signal);
        }
    }

    private void send(Signal signal) {
        var _ = new LocalShell(SIGNAL_TIMEOUT).run(killCommand(signal));
    }

    /** A command that has only just started has no group yet. */
    private ShellCommand killCommand(Signal signal) {
        var script = "kill -s %s -- -%d" + (leader.isAlive() ? " || kill -s %1$s %2$d" : "");
        return ShellCommand.of("sh", "-c", script.formatted(signal, leader.pid()));
    }

    /** Waits for the exit code; empty if the command is still running after this long. */
    public OptionalInt await(Duration limit) {
        return Waits.until(limit, exitCode::isDone) ? OptionalInt.of(exitCode.join()) : OptionalInt.empty();
    }

    /** The last MiB that it has written. */
    public String output() {
        return output.text();
    }

    /** A view of its output from this offset on. */
    public ProcessOutput outputFrom(long offset) {
        return new ProcessOutput(output, offset);
    }

    /** The number of bytes that it has written. */
    public long outputSize() {
        return output.size();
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
