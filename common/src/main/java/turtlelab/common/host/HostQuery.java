package turtlelab.common.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A runner of the programs that answer for a host without {@code /proc}. Their few lines must fit into a pipe. */
final class HostQuery {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private HostQuery() {}

    /** Returns the program's output, whatever its exit code. An interrupt is kept for the caller's next wait. */
    static String run(String... args) throws IOException {
        var process = new ProcessBuilder(args)
                .redirectInput(HostSystem.emptyInput())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
            return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        } catch (CompletionException e) {
            throw new IOException("%s did not end within %d s".formatted(args[0], TIMEOUT.toSeconds()), e);
        } finally {
            process.destroyForcibly();
        }
    }
}
