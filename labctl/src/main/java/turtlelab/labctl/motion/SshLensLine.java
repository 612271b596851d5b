package turtlelab.labctl.motion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import turtlelab.drivers.api.MachineLost;
import turtlelab.drivers.exec.Command;
import turtlelab.drivers.machine.SshShell;
import turtlelab.join.hardship.Conversation;
import turtlelab.join.motion.Sight;

/**
 * A connection to a turtled on a machine. Only root may open its socket, which rules out ssh's own
 * forwarding, so {@code turtled lab-switch} forwards the lines.
 */
final class SshLensLine implements LensLine {

    private static final String FORWARD =
            "systemctl is-active --quiet turtled && exec turtled lab-switch \"$0\" -";

    private final Process ssh;
    private Future<String> response = CompletableFuture.completedFuture("no request was sent");

    SshLensLine(SshShell machine, Path data) throws IOException {
        var command = Command.of("/bin/sh", "-c", FORWARD, data.toString());
        try {
            ssh = machine.open(command.with(Map.of("TURTLED_BRIEF", "yes", "TURTLED_HEAP", "32m")));
        } catch (MachineLost e) {
            throw new IOException(e);
        }
    }

    @Override
    public void ask(String question) throws IOException {
        ssh.outputWriter(UTF_8).append(question).append('\n').flush();
        var read =
                new FutureTask<>(
                        () ->
                                Objects.requireNonNullElse(
                                        ssh.inputReader(UTF_8).readLine(), "connection closed"));
        response = read;
        Thread.ofPlatform().daemon().name("raft-inspector-ssh").start(read); // a pipe has no read timeout
    }

    @Override
    public Sight answer(Duration timeout) throws IOException {
        try {
            return Conversation.parse(
                    response.get(timeout.toMillis(), TimeUnit.MILLISECONDS), Sight.class);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("no response within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw new IOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() {
        ssh.destroy();
    }
}
