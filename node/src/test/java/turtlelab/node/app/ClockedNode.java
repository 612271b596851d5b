package turtlelab.node.app;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.TimeSource;

/**
 * A {@code turtled} whose wall clock is read from a file, in Unix seconds; the IDs of added members
 * derive from it. Used to replay the walkthroughs' transcripts.
 */
public final class ClockedNode {

    /** The environment variable that names the file. */
    public static final String FILE = "CLOCK";

    private ClockedNode() {}

    /** Runs until the process is terminated. */
    public static void main(String[] args) throws Exception {
        var file = Path.of(requireNonNull(System.getenv(FILE), FILE));
        var settings = FlagSettings.of(FlagParser.parse(List.of(args)).values(), System.getenv());
        Node.start(NodeConfig.of(settings), clock(file)).shutdownReason().join();
    }

    private static TimeSource clock(Path file) {
        return new TimeSource() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public Instant now() {
                try {
                    return Instant.ofEpochSecond(
                            Long.parseLong(Files.readString(file).strip()));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
