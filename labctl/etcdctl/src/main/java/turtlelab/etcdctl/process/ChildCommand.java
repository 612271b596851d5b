package turtlelab.etcdctl.process;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.UserLocale;
import turtlelab.common.host.HostSystem;

/** A user's command, run with empty stdin and extra environment variables. */
public record ChildCommand(List<String> command, Map<String, String> environment) {

    private static final int SIGNALLED = 128;
    private static final int KILL = 9;
    private static final int TERM = 15;
    private static final int EXIT_BY_SIGNAL = 255;

    /** How it failed, in Go's words. */
    public record Failure(int exitCode, String message) {}

    /** Runs it to completion. An interrupt is ignored, since the child got the same signal. */
    public Optional<Failure> run(StdStreams streams) {
        try {
            int status = exitStatus(streams);
            Thread.interrupted();
            return status == 0 ? Optional.empty() : Optional.of(failure(status));
        } catch (IOException e) {
            return Optional.of(new Failure(1, String.valueOf(e.getMessage())));
        }
    }

    /**
     * Runs it to completion, even if interrupted.
     *
     * @throws IOException with Go's message, if it cannot be started
     */
    public int exitStatus(StdStreams streams) throws IOException {
        DebugLog.traceCommand(command);
        var builder = new ProcessBuilder(command);
        UserLocale.restore(builder.environment());
        builder.environment().putAll(environment);
        builder.redirectInput(HostSystem.emptyInput());
        if (streams.areInheritable()) {
            builder.redirectOutput(ProcessBuilder.Redirect.INHERIT);
            builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        }
        try {
            var process = builder.start();
            var errors = Thread.ofVirtual().start(() -> copyErrors(process, streams));
            process.getInputStream().transferTo(streams.out());
            return await(process, errors);
        } catch (IOException e) {
            throw new IOException("exec: \"%s\": executable file not found in $PATH".formatted(command.getFirst()), e);
        }
    }

    /** Java reports signals as a shell does, so these two statuses are taken for signals. */
    private static Failure failure(int status) {
        return switch (status - SIGNALLED) {
            case KILL -> new Failure(EXIT_BY_SIGNAL, "signal: killed");
            case TERM -> new Failure(EXIT_BY_SIGNAL, "signal: terminated");
            default -> new Failure(status, "exit status " + status);
        };
    }

    private static void copyErrors(Process process, StdStreams streams) {
        try {
            process.getErrorStream().transferTo(streams.err());
        } catch (IOException _) { // the child has exited, or our stderr is closed
            process.destroy();
        }
    }

    private static int await(Process process, Thread errors) {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    int status = process.waitFor();
                    errors.join();
                    return status;
                } catch (InterruptedException _) { // the child got the signal too, and decides whether to exit
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) Thread.currentThread().interrupt();
        }
    }
}
