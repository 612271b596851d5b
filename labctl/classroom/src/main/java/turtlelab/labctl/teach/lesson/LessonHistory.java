package turtlelab.labctl.teach.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.check.LessonObservation;

/** The observations of the current lesson, one JSON line each; any process may append. */
record LessonHistory(Path file) {
    /** Serializes only record components, not derived getters. */
    static final JsonMapper JSON =
            JsonMapper.builder().disable(MapperFeature.AUTO_DETECT_IS_GETTERS).build();

    private static final long MAX_BYTES = 4 << 20;

    /** In the order in which they were added. */
    List<LessonObservation> read() {
        try {
            return new String(Files.readAllBytes(file), UTF_8)
                    .lines()
                    .flatMap(LessonHistory::observation)
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Appends an observation. Beyond the size limit only events are accepted, up to twice the
     * limit.
     */
    void add(LessonObservation observation) {
        long maxBytes = observation.isStateOnly() ? MAX_BYTES : 2 * MAX_BYTES;
        if (file.toFile().length() < maxBytes) {
            force(observation);
        }
    }

    /** Appends regardless of the size limit. */
    void force(LessonObservation observation) {
        try {
            var line = (JSON.writeValueAsString(observation) + "\n").getBytes(UTF_8);
            try (var channel = FileChannel.open(file, CREATE, APPEND)) {
                var _ = channel.write(ByteBuffer.wrap(line)); // a single write, as others append too
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<LessonObservation> observation(String line) {
        try {
            return Stream.of(JSON.readValue(line, LessonObservation.class));
        } catch (JsonProcessingException _) {
            return Stream.empty(); // it is being written
        }
    }
}
