package turtlelab.labctl.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A file of records, one on each line, to which several processes may append while others read it. A line that is
 * still being written, or that a killed process has left incomplete, is skipped.
 *
 * @param maxBytes the size from which further lines are dropped, so that no participant can fill a disk
 */
public record AppendOnlyFile(Path path, long maxBytes) {
    /** A file without a size limit. */
    public AppendOnlyFile(Path path) {
        this(path, Long.MAX_VALUE);
    }

    public boolean exists() {
        return Files.exists(path);
    }

    /** Whether further lines are dropped. */
    public boolean isFull() {
        return path.toFile().length() >= maxBytes;
    }

    /** Appends a line unless the file is full, and creates the file if it is missing. */
    public void append(String line) {
        write(line, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    /** Appends a line unless the file is full or missing, for a log that is turned off by deleting it. */
    public void appendIfPresent(String line) {
        try {
            write(line, Set.of(StandardOpenOption.APPEND));
        } catch (UncheckedIOException e) {
            if (!(e.getCause() instanceof NoSuchFileException)) {
                throw e;
            }
        }
    }

    private void write(String line, Set<StandardOpenOption> options) {
        if (isFull()) {
            return;
        }
        try (var channel = FileChannel.open(path, options)) {
            var text = (endsInTornLine() ? "\n" : "") + line + "\n";
            // A single write, so that the lines of two processes do not mix.
            var _ = channel.write(ByteBuffer.wrap(text.getBytes(UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean endsInTornLine() throws IOException {
        try (var channel = FileChannel.open(path)) {
            var last = ByteBuffer.allocate(1);
            long size = channel.size();
            return size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n';
        }
    }

    /** The records, oldest first. The parser returns nothing for a line that is no record. */
    public <T> List<T> read(Function<String, Optional<T>> parser) {
        var text = SharedFile.read(path).orElse("");
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .flatMap(it -> parser.apply(it).stream())
                .toList();
    }

    /** The records of a file with one JSON object on each line, oldest first. */
    public <T> List<T> readJson(JsonMapper json, Class<T> type) {
        return read(line -> {
            try {
                return Optional.ofNullable(json.readValue(line, type));
            } catch (JsonProcessingException _) {
                return Optional.empty();
            }
        });
    }
}
