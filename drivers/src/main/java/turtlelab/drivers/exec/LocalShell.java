package turtlelab.drivers.exec;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import turtlelab.join.base.Streams;
import turtlelab.join.text.WholeFile;

/**
 * A thread-safe shell that runs commands on this host.
 */
public final class LocalShell implements Shell {

    private static final Path NOTHING = Path.of("/dev/null");

    private final Duration limit;

    /**
 * Creates a shell whose {@link #run} has this timeout.
 */
    public LocalShell(Duration limit) {
        this.limit = limit;
    }

    @Override
    public Output run(Command command) {
        var process = start(command, builder(command).redirectInput(NOTHING.toFile()));
        try {
            var reading = new Reading(command, process);
            var out = reading.whole(process.getInputStream());
            var err = reading.whole(process.getErrorStream());
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new CommandFailed(command, "did not end within " + limit.toSeconds() + " s");
            }
            return new Output(process.exitValue(), reading.text(out), reading.text(err));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailed(command, "interrupted");
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public Output stream(Command command, Consumer<String> line) throws InterruptedException {
        return stream(command, builder(command), line);
    }

    @Override
    public int follow(Command command, Consumer<String> line) throws InterruptedException {
        return stream(command, builder(command).redirectErrorStream(true), line).exitCode();
    }

    private static Output stream(Command command, ProcessBuilder builder, Consumer<String> line)
            throws InterruptedException {
        var process = start(command, builder.redirectInput(NOTHING.toFile()));
        try {
            var reading = new Reading(command, process);
            var out = reading.lines(process.getInputStream(), line);
            var err = reading.whole(process.getErrorStream());
            int exit = process.waitFor();
            return new Output(exit, reading.text(out), reading.text(err));
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public int attach(Command command, Streams streams) throws InterruptedException {
        if (streams.areOfProcess()) {
            return start(command, builder(command).inheritIO()).waitFor();
        }
        var process = start(command, builder(command).redirectInput(NOTHING.toFile()));
        try {
            var reading = new Reading(command, process);
            var out = reading.copy(process.getInputStream(), streams.out());
            var err = reading.copy(process.getErrorStream(), streams.err());
            int exit = process.waitFor();
            reading.text(out);
            reading.text(err);
            return exit;
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void write(Path file, String text) {
        WholeFile.write(file, text);
    }

    private static ProcessBuilder builder(Command command) {
        var builder = new ProcessBuilder(command.words());
        builder.environment().putAll(command.environment());
        var folder = command.folder();
        if (folder != null) {
            builder.directory(folder.toFile());
        }
        return builder.redirectOutput(Redirect.PIPE);
    }

    private static Process start(Command command, ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandFailed(command, String.valueOf(e.getMessage()));
        }
    }
}
