package turtlelab.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A labctl process, with its stdout and stderr in a temporary file. */
final class LabctlProcess {
    /** In a checkout, the first command builds the programs. An outage can wait for a long lease to expire. */
    private static final long TIMEOUT_MILLIS = TimeUnit.MINUTES.toMillis(25);

    private static final long POLL_MILLIS = 20;

    private final List<String> command;
    private final Process process;
    private final Path output;
    private int requests;

    private LabctlProcess(List<String> command, Process process, Path output) {
        this.command = command;
        this.process = process;
        this.output = output;
    }

    /** The outcome of a command. */
    record Result(String command, int exitCode, String output) {
        void requireSuccess() {
            if (exitCode != 0) {
                throw failure();
            }
        }

        IllegalStateException failure() {
            return new IllegalStateException("`%s` exited with %d:%n%s".formatted(command, exitCode, output));
        }
    }

    static LabctlProcess start(List<String> arguments, Map<String, String> variables) {
        var command = new ArrayList<>(List.of(System.getProperty("turtlelab.labctl", "labctl")));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(it -> it.equals("LAB_SEAT") || it.startsWith("ETCDCTL_"));
        builder.environment().putAll(variables);
        try {
            var output = Files.createTempFile("turtlelab-junit-", ".log");
            try {
                return new LabctlProcess(
                        command, builder.redirectOutput(output.toFile()).start(), output);
            } catch (IOException e) {
                Files.delete(output);
                throw e;
            }
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot run %s: install Turtle Lab, or set -Dturtlelab.labctl=FILE".formatted(command.get(0)), e);
        }
    }

    /** Waits until the output so far matches, and returns it. */
    String awaitOutput(Pattern pattern) {
        for (long waited = 0; waited < TIMEOUT_MILLIS && !hasExited(POLL_MILLIS); waited += POLL_MILLIS) {
            var text = read();
            if (pattern.matcher(text).find()) {
                return text;
            }
        }
        process.destroy();
        throw finish().failure();
    }

    /** Sends a request to {@code labctl temporary}, and waits until it is done. */
    synchronized void request(String verb, String argument) {
        requests++;
        var line = requests + " " + verb + " " + argument.replaceAll("\\R", " ") + "\n";
        try {
            process.getOutputStream().write(line.getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) { // it has exited, which the wait reports with its output
            process.destroy();
        }
        awaitOutput(Pattern.compile("(?m)^done " + requests + "$"));
    }

    /** Closes its standard input, and waits for its exit. */
    Result finish() {
        try {
            process.getOutputStream().close();
            if (!hasExited(TIMEOUT_MILLIS)) {
                process.destroyForcibly();
                throw new IllegalStateException(command + " did not exit:\n" + read());
            }
            var result = new Result(String.join(" ", command), process.exitValue(), read());
            Files.delete(output);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasExited(long millis) {
        try {
            return process.waitFor(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for " + command, e);
        }
    }

    private String read() {
        try {
            return new String(Files.readAllBytes(output), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
