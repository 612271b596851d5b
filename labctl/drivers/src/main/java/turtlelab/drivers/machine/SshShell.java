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
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.StdStreams;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.exec.CommandFailedException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * A shell that runs commands as root on a virtual machine over OpenSSH. Throws {@link
 * MachineLostException} if the machine does not respond within seconds.
 *
 * @param sshArgs the {@code ssh} command line up to the remote command
 * @param onRefusedKey runs when a server has refused the login
 */
public record SshShell(String machine, Supplier<List<String>> sshArgs, Runnable onRefusedKey) implements Shell {

    private static final Shell HOST = new LocalShell(Duration.ofMinutes(2));
    private static final Duration TRANSFER_TIMEOUT = Duration.ofHours(1);
    private static final int SSH_FAILED = 255;
    private static final int LAST_LINES = 3;

    public SshShell(String machine, Supplier<List<String>> sshArgs) {
        this(machine, sshArgs, () -> {});
    }

    @Override
    public ShellOutput run(ShellCommand command) {
        return checkConnected(HOST.run(remote(command)));
    }

    @Override
    public ShellOutput stream(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return checkConnected(HOST.stream(remote(command), line));
    }

    private ShellOutput checkConnected(ShellOutput output) {
        if (output.exitCode() == SSH_FAILED) {
            if (output.err().contains("Permission denied (")) {
                onRefusedKey.run();
            }
            throw lost(output.err());
        }
        return output;
    }

    @Override
    public int follow(ShellCommand command, Consumer<String> line) throws InterruptedException {
        return HOST.follow(remote(command), line);
    }

    @Override
    public int attach(ShellCommand command, StdStreams streams) throws InterruptedException {
        return HOST.attach(remote(command), streams);
    }

    @Override
    public void write(NodePath file, String text) {
        var fresh = file + ".new";
        var encoded = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
        var script =
                "echo %s | base64 -d >%s && chmod 0644 %s && mv -f %s %s".formatted(encoded, fresh, fresh, fresh, file);
        expect(ShellCommand.of("/bin/sh", "-c", script));
    }

    /** Runs the command with a file of this host as its standard input. */
    public void upload(Path file, ShellCommand reader) {
        var output = checkConnected(
                new LocalShell(TRANSFER_TIMEOUT).run(remote(reader), it -> it.redirectInput(file.toFile())));
        if (!output.succeeded()) {
            throw new CommandFailedException(reader, output);
        }
    }

    /** Runs the command with a file of this host as its standard output. */
    public void download(ShellCommand writer, Path file) {
        var output = checkConnected(
                new LocalShell(TRANSFER_TIMEOUT).run(remote(writer), it -> it.redirectOutput(file.toFile())));
        if (!output.succeeded()) {
            throw new CommandFailedException(writer, output);
        }
    }

    /** Starts the command with piped input and output; the caller destroys the process. */
    public Process open(ShellCommand command) throws IOException {
        DebugLog.traceCommand(remote(command).args());
        return new ProcessBuilder(remote(command).args())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** An ssh option that names a file. ssh splits values at spaces and expands {@code %}. */
    public static String pathOption(String name, Path file) {
        var escaped =
                file.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%");
        return "-o%s=\"%s\"".formatted(name, escaped);
    }

    private ShellCommand remote(ShellCommand command) {
        var args = new ArrayList<>(List.of("sudo", "-n"));
        if (!command.environment().isEmpty()) {
            args.add("env");
            command.environment().forEach((key, value) -> args.add(key + "=" + value));
        }
        args.addAll(command.args());
        var all = new ArrayList<>(sshArgs.get());
        all.add(ShellCommand.of(args).commandLine());
        return ShellCommand.of(all);
    }

    private MachineLostException lost(String why) {
        // With the log level that Vagrant sets, ssh does not print that its keepalives have timed out.
        var lines = why.isBlank()
                ? List.of("the connection was lost; the host may be overloaded")
                : why.strip().lines().toList();
        var last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return new MachineLostException("the machine %s does not answer over ssh (%s): `labctl up` boots it again"
                .formatted(machine, String.join(" ", last)));
    }
}
