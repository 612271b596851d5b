package turtlelab.features.transcript;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import turtlelab.features.stage.Patience;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;

/**
 * A background shell command. Its output goes to a file so that it does not mix with that of other commands, and it gets time to start, as it would while a person types.
 */
record Behind(Path scratch) {

    private static final Pattern AND = Pattern.compile("(?s).*[^&]&\\s*(?:#.*)?");
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration READY_WITHIN = Patience.ofSeconds(5);
    private static final Duration SHOWN_WITHIN = Patience.ofSeconds(60);

    static boolean isMeantBy(String command) {
        return AND.matcher(command).matches();
    }

    /**
 * Waits for the expected output or, if there is none, until the output stops.
 */
    Terminal.Answer type(String command, Shown shown, Terminal terminal) throws IOException {
        var file = Files.createTempFile(scratch, "behind", ".log");
        var answer = terminal.type("{ %s\n} </dev/null >'%s' 2>&1".formatted(command, file));
        try {
            if (shown.saysNothing()) {
                Deadline.in(READY_WITHIN, Clock.SYSTEM).await(PAUSE, new Silence(file)::isBack);
            } else {
                Deadline.in(SHOWN_WITHIN, Clock.SYSTEM)
                        .await(PAUSE, () -> shown.isSaidBy(read(file)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return new Terminal.Answer(answer.text() + read(file), answer.code());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
 * A check that there is output and that it has not grown since the last poll.
 */
    private static final class Silence {

        private final Path file;
        private int length;

        Silence(Path file) {
            this.file = file;
        }

        boolean isBack() {
            int before = length;
            length = read(file).length();
            return length > 0 && length == before;
        }
    }
}
