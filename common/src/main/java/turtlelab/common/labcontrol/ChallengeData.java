package turtlelab.common.labcontrol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data directory of a challenge: the only kind whose node lets its control socket turn off a
 * {@link SafetyRule}. The mark alone changes no behaviour.
 */
public record ChallengeData(Path data) {
    /** The start of the request; the rule's name follows. */
    public static final String RULE_OFF = "rule-off ";

    private static final String MARK = "challenge";

    /** Marks a directory in which no node has run yet. */
    public void mark() throws IOException {
        try (var files = Files.list(Files.createDirectories(data))) {
            if (files.findAny().isPresent()) {
                throw new IOException(data + " holds data, and a challenge needs new data");
            }
        }
        Files.createFile(data.resolve(MARK));
    }

    public boolean isMarked() {
        return Files.exists(data.resolve(MARK));
    }
}
