package turtlelab.classroom.slowmotion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.common.labcontrol.ControlConnection;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.SshShell;

/**
 * A connection to a turtled on a machine. Only root may open its socket, which rules out ssh's own
 * forwarding, so {@code turtled lab-switch} forwards the lines.
 */
final class SshInspectorConnection implements InspectorConnection {

    private static final String FORWARD = "systemctl is-active --quiet turtled && exec turtled lab-switch \"$0\" -";

    private final Process ssh;
    private Future<String> response = CompletableFuture.completedFuture("no request was sent");

    SshInspectorConnection(SshShell machine, NodePath data) throws IOException {
        var command = ShellCommand.of("/bin/sh", "-c", FORWARD, data.toString());
        try {
            ssh = machine.open(command.with(Map.of("TURTLED_JIT", "c1", "TURTLED_HEAP", "32m")));
        } catch (MachineLostException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void send(String request) throws IOException {
        ssh.outputWriter(UTF_8).append(request).append('\n').flush();
        var read = new FutureTask<>(
                () -> Objects.requireNonNullElse(ssh.inputReader(UTF_8).readLine(), "connection closed"));
        response = read;
        Thread.ofPlatform().daemon().name("raft-inspector-ssh").start(read); // a pipe has no read timeout
    }

    @Override
    public RaftStatusReport receive(Duration timeout) throws IOException {
        try {
            return ControlConnection.parse(
                    response.get(timeout.toMillis(), TimeUnit.MILLISECONDS), RaftStatusReport.class);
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
