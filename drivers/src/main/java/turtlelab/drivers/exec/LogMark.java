package turtlelab.drivers.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Where a log ended before a daemon was started: what stands before it tells of an earlier run. */
public record LogMark(Path log, long bytes) {

    /** The end of this log as it is now; a log that is no file here has no earlier part. */
    public static LogMark atEndOf(Path log) {
        return new LogMark(log, log.toFile().length());
    }

    /** Those of the log's last lines that were written behind the mark. */
    public List<String> behind(List<String> last) {
        if (bytes == 0 || log.toFile().length() < bytes) { // or it was begun anew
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
