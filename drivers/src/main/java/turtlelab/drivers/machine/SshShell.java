package turtlelab.drivers.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.exec.CommandFailed;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Output;
import turtlelab.drivers.exec.Shell;
import turtlelab.join.base.Streams;

/**
 * A shell that runs commands as root on a virtual machine over OpenSSH. Throws {@link MachineLost} if the machine does not respond within seconds.
 * @param access the {@code ssh} command line up to the remote command
 */
public record SshShell(String machine, Supplier<List<String>> access) implements Shell {

    private static final Shell HERE = new LocalShell(Duration.ofMinutes(2));
    private static final Duration UPLOAD_TIMEOUT = Duration.ofHours(1);
    private static final int SSH_FAILED = 255;
    private static final int LAST_LINES = 3;

    @Override
    public Output run(Command command) {
        return answered(HERE.run(remote(command)));
    }

    @Override
    public Output stream(Command command, Consumer<String> line) throws InterruptedException {
        return answered(HERE.stream(remote(command), line));
    }

    private Output answered(Output output) {
        if (output.exitCode() == SSH_FAILED) {
            throw lost(output.err());
        }
        return output;
    }

    @Override
    public int follow(Command command, Consumer<String> line) throws InterruptedException {
        return HERE.follow(remote(command), line);
    }

    @Override
    public int attach(Command command, Streams streams) throws InterruptedException {
        return HERE.attach(remote(command), streams);
    }

    @Override
    public void write(Path file, String text) {
        var fresh = file + ".new";
        var encoded = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        var script =
                "echo %s | base64 -d >%s && chmod 0644 %s && mv -f %s %s"
                        .formatted(encoded, fresh, fresh, fresh, file);
        expect(Command.of("/bin/sh", "-c", script));
    }

    /** Runs the command with a file of this host as its standard input. */
    public void upload(Path file, Command reader) {
        var words =
                new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$@\" <\"$0\"", file.toString()));
        words.addAll(remote(reader).words());
        var output = answered(new LocalShell(UPLOAD_TIMEOUT).run(Command.of(words)));
        if (!output.succeeded()) {
            throw new CommandFailed(reader, output);
        }
    }

    /**
 * Starts the command with piped input and output; the caller destroys the process.
 */
    public Process open(Command command) throws IOException {
        return new ProcessBuilder(remote(command).words())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /**
 * An ssh option that names a file. ssh splits values at spaces and expands {@code %}.
 */
    public static String pathOption(String name, Path file) {
        var escaped =
                file.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%");
        return "-o%s=\"%s\"".formatted(name, escaped);
    }

    private Command remote(Command command) {
        var words = new ArrayList<>(List.of("sudo", "-n"));
        if (!command.environment().isEmpty()) {
            words.add("env");
            command.environment().forEach((key, value) -> words.add(key + "=" + value));
        }
        words.addAll(command.words());
        var all = new ArrayList<>(access.get());
        all.add(Command.of(words).shown());
        return Command.of(all);
    }

    private MachineLost lost(String why) {
        var lines = why.strip().lines().toList();
        var last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return new MachineLost(
                "the machine %s does not answer over ssh (%s): `labctl up` boots it again"
                        .formatted(machine, String.join(" ", last)));
    }
}
