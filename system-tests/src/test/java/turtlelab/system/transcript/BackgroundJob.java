package turtlelab.system.transcript;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.TestTimeouts;

/**
 * A background shell command. Its output goes to a file so that it does not mix with that of other
 * commands, and it gets time to start, as it would while a person types.
 */
record BackgroundJob(Path scratch) {

    private static final Pattern AND = Pattern.compile("(?s).*[^&]&\\s*(?:#.*)?");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration READY_WITHIN = TestTimeouts.ofSeconds(5);
    private static final Duration OUTPUT_TIMEOUT = TestTimeouts.ofSeconds(60);

    static boolean isBackground(String command) {
        return AND.matcher(command).matches();
    }

    /** Waits for the expected output or, if there is none, until the output stops. */
    IsolatedShell.Result run(String command, ExpectedOutput expected, IsolatedShell isolatedShell) throws IOException {
        var file = Files.createTempFile(scratch, "behind", ".log");
        var answer = isolatedShell.run("{ %s\n} </dev/null >'%s' 2>&1".formatted(command, file));
        try {
            if (expected.isUnspecified()) {
                Deadline.in(READY_WITHIN, Clock.SYSTEM).await(POLL_INTERVAL, new IdleCheck(file)::isIdle);
            } else {
                Deadline.in(OUTPUT_TIMEOUT, Clock.SYSTEM).await(POLL_INTERVAL, () -> expected.matches(read(file)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return new IsolatedShell.Result(answer.text() + read(file), answer.code());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A check that there is output and that it has not grown since the last poll. */
    private static final class IdleCheck {

        private final Path file;
        private int length;

        IdleCheck(Path file) {
            this.file = file;
        }

        boolean isIdle() {
            int before = length;
            length = read(file).length();
            return length > 0 && length == before;
        }
    }
}
