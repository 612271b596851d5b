package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The size of a log before a daemon was started; earlier content is from a previous run. */
public record LogOffset(Path log, long bytes) {

    /** The log's current end; 0 if the log is not a local file. */
    public static LogOffset atEndOf(Path log) {
        return new LogOffset(log, log.toFile().length());
    }

    /** Filters the log's last lines to those written after this offset. */
    public List<String> linesAfter(List<String> last) {
        if (bytes == 0 || log.toFile().length() < bytes) { // or the log was truncated
            return last;
        }
        try (var in = Files.newInputStream(log)) {
            in.skipNBytes(bytes);
            var lines = new BufferedReader(new InputStreamReader(in, UTF_8)).lines();
            int written = (int) lines.limit(last.size()).count();
            return last.subList(last.size() - written, last.size());
        } catch (IOException | UncheckedIOException _) { // too many lines are better than none
            return last;
        }
    }
}
