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
import turtlelab.common.base.Json;
import turtlelab.common.text.AtomicFile;

/** A JSON-lines file that only its owner can read and that is replaced atomically. */
public record PrivateJsonFile(Path path) {
    /** Replaces the content with these records. */
    public void write(List<?> records) {
        try {
            Files.createDirectories(path.toAbsolutePath().resolveSibling(""));
            var lines = records.stream().map(it -> Json.write(it) + "\n");
            AtomicFile.writePrivately(path, lines.collect(Collectors.joining()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the valid records of this type; none if the file is missing. */
    public <T> List<T> all(Class<T> kind) {
        try {
            return new String(Files.readAllBytes(path), StandardCharsets.UTF_8)
                    .lines()
                    .flatMap(line -> RoomJson.tryRead(line, kind).stream())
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
