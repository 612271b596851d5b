package turtlelab.features.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;

/** A lab in a folder of its own, driven through the labctl launcher as a user would. */
public final class CommandLineLab implements AutoCloseable {
    private static final Duration COMMAND_TIMEOUT = ScenarioTimeouts.ofSeconds(150);

    private final Path folder;

    /** The exit code of a command, and its stdout and stderr together. */
    public record Result(int exitCode, String output) {}

    /** Writes a lab.yaml with nodes on a loopback network such as {@code 127.0.90}. */
    public CommandLineLab(Path folder, String network) throws IOException {
        this.folder = folder;
        var yaml = new StringBuilder("nodes:\n");
        for (int i = 1; i <= 3; i++) {
            yaml.append(
                    "  - { name: turtle%d, local: %s.%d, vm: 10.0.0.%d }\n"
                            .formatted(i, network, i + 1, i + 1));
        }
        Files.writeString(folder.resolve("lab.yaml"), yaml);
    }

    /** Runs a command that must exit with 0, and returns its output. */
    public String succeed(String line) throws IOException, InterruptedException {
        var result = run(line);
        assertThat(result.exitCode()).as("labctl %s%n%s", line, result.output()).isZero();
        return result.output();
    }

    public Result run(String line) throws IOException, InterruptedException {
        return finish(start(line));
    }

    /** Starts a command; only one may run at a time. */
    public Process start(String line) throws IOException {
        var command = new ArrayList<>(List.of(line.split(" ", -1)));
        command.addFirst(BuiltPrograms.program("labctl/bin/labctl").toString());
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("LAB_ROSTER", folder.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    public Result finish(Process command) throws InterruptedException {
        try {
            assertThat(command.waitFor(COMMAND_TIMEOUT)).as(this::output).isTrue();
            return new Result(command.exitValue(), output());
        } finally {
            command.destroyForcibly();
        }
    }

    /** What the latest command has printed so far. */
    public String output() {
        try {
            return Files.readString(folder.resolve("output"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void await(BooleanSupplier condition) throws InterruptedException {
        assertThat(
                        Deadline.in(COMMAND_TIMEOUT, Clock.SYSTEM)
                                .await(Duration.ofMillis(50), condition))
                .as(this::output)
                .isTrue();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        succeed("down");
    }
}
