package turtlelab.drivers.exec;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.ShutdownHook;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.UserLocale;
import turtlelab.common.host.HostSystem;
import turtlelab.common.text.AtomicFile;

/** A thread-safe shell that runs commands on this host. */
public final class LocalShell implements Shell {

    private final Duration timeout;

    /** Creates a shell whose {@link #run} has this timeout. */
    public LocalShell(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public ShellOutput run(ShellCommand command) {
        return run(command, _ -> {});
    }

    /** The same, with last changes to the command's streams or environment. */
    public ShellOutput run(ShellCommand command, Consumer<ProcessBuilder> setup) {
        var builder = builder(command).redirectInput(HostSystem.emptyInput());
        setup.accept(builder);
        var process = start(command, builder);
        try {
            var reader = new ProcessOutputReader(command, process);
            var out = reader.readAll(process.getInputStream());
            var err = reader.readAll(process.getErrorStream());
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new CommandFailedException(command, "did not end within " + timeout.toSeconds() + " s");
            }
            return traced(command, new ShellOutput(process.exitValue(), reader.await(out), reader.await(err)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(command, "interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public ShellOutput stream(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return stream(command, builder(command), line);
    }

    @Override
    public int follow(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return stream(command, builder(command).redirectErrorStream(true), line).exitCode();
    }

    private static ShellOutput stream(ShellCommand command, ProcessBuilder builder, Consumer<String> line)
            throws InterruptedException {
        var process = start(command, builder.redirectInput(HostSystem.emptyInput()));
        // On Windows the child has a hidden console of its own, which Ctrl-C does not reach.
        try (var _ = HostSystem.isWindows() ? new ShutdownHook(() -> destroyTree(process)) : null) {
            var reader = new ProcessOutputReader(command, process);
            var out = reader.lines(process.getInputStream(), line);
            var err = reader.readAll(process.getErrorStream());
            int exit = process.waitFor();
            return traced(command, new ShellOutput(exit, reader.await(out), reader.await(err)));
        } finally {
            process.destroyForcibly();
        }
    }

    private static void destroyTree(Process process) {
        var descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public int attach(ShellCommand command, StdStreams streams) throws InterruptedException {
        var builder = builder(command);
        UserLocale.restore(builder.environment());
        if (streams.areInheritable()) {
            return start(command, builder.inheritIO()).waitFor();
        }
        var process = start(command, builder.redirectInput(HostSystem.emptyInput()));
        try {
            var reader = new ProcessOutputReader(command, process);
            var out = reader.copy(process.getInputStream(), streams.out());
            var err = reader.copy(process.getErrorStream(), streams.err());
            int exit = process.waitFor();
            reader.await(out);
            reader.await(err);
            return exit;
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void write(NodePath file, String text) {
        AtomicFile.write(file.onHost(), text);
    }

    private static ProcessBuilder builder(ShellCommand command) {
        var builder = new ProcessBuilder(command.args());
        builder.environment().putAll(command.environment());
        var folder = command.folder();
        if (folder != null) {
            builder.directory(folder.toFile());
        }
        return builder.redirectOutput(Redirect.PIPE);
    }

    private static Process start(ShellCommand command, ProcessBuilder builder) {
        DebugLog.traceCommand(command.args());
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandFailedException(command, String.valueOf(e.getMessage()));
        }
    }

    private static ShellOutput traced(ShellCommand command, ShellOutput output) {
        if (DebugLog.isOn() && !output.succeeded()) {
            DebugLog.trace("%s exited with %d %s"
                    .formatted(
                            command.args().getFirst(),
                            output.exitCode(),
                            output.err().strip()));
        }
        return output;
    }
}
