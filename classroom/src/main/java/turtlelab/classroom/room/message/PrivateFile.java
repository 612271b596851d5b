package turtlelab.classroom.room.message;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.join.base.Json;
import turtlelab.join.text.WholeFile;

/** Records as JSON lines, in a file that only its owner reads and that changes in one step. */
public record PrivateFile(Path path) {
    /** Puts these in the place of what was there. */
    public void write(List<?> records) {
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            var lines = records.stream().map(it -> Json.write(it) + "\n");
            WholeFile.writePrivately(path, lines.collect(Collectors.joining()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The lines that are whole records of this kind; none where there is no file. */
    public <T> List<T> all(Class<T> kind) {
        try {
            return new String(Files.readAllBytes(path), StandardCharsets.UTF_8)
                    .lines()
                    .flatMap(line -> Wire.readIfWhole(line, kind).stream())
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public <T> Optional<T> first(Class<T> kind) {
        return all(kind).stream().findFirst();
    }

    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
