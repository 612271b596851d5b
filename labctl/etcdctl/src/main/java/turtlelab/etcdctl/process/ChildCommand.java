package turtlelab.etcdctl.process;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.StdStreams;

/** A user's command, run with empty stdin and extra environment variables. */
public record ChildCommand(List<String> command, Map<String, String> environment) {

    private static final int SIGNALLED = 128;
    private static final int KILL = 9;

    /**
     * Runs it to completion. An interrupt is ignored, since the child got the same signal.
     *
     * @return Go's error message; empty on success
     */
    public String run(StdStreams streams) {
        try {
            var failure = failure(exitStatus(streams));
            Thread.interrupted();
            return failure;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Runs it to completion, even if interrupted.
     *
     * @throws IOException with Go's message, if it cannot be started
     */
    public int exitStatus(StdStreams streams) throws IOException {
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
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
            throw new IOException(
                    "exec: \"%s\": executable file not found in $PATH"
                            .formatted(command.getFirst()),
                    e);
        }
    }

    /** Java reports signals as a shell does, so status 137 is taken for SIGKILL. */
    private static String failure(int status) {
        if (status == SIGNALLED + KILL) {
            return "signal: killed";
        }
        return status == 0 ? "" : "exit status " + status;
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
                } catch (
                        InterruptedException
                                _) { // the child got the signal too, and decides whether to exit
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) Thread.currentThread().interrupt();
        }
    }
}
