package turtlelab.classroom.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.Seen;
import turtlelab.classroom.picture.Picture;

/**
 * A JSON-lines file of a lab's significant events, from which the next view resumes. It holds no keys or values. Writing is best effort: the view also works without it.
 */
public final class Diary implements Consumer<Seen> {
    private static final int MOST_BYTES = 2 << 20;

    private final Path file;
    private Picture picture = Picture.empty();

    /**
 * The file is written only while its grandparent, the lab directory, exists.
 */
    public Diary(Path file) {
        this.file = file;
    }

    /**
 * Returns the stored events, unless the last is over ten minutes old or in the future.
 */
    public List<Seen> read(Instant now) {
        try {
            var text = new String(Files.readAllBytes(file), UTF_8);
            var story = text.lines().flatMap(it -> EventJson.read(it).stream()).toList();
            long age = story.isEmpty() ? -1 : now.toEpochMilli() - story.getLast().at();
            return age >= 0 && age <= Window.SPAN.toMillis() ? story : List.of();
        } catch (IOException _) { // no file yet
            return List.of();
        }
    }

    @Override
    public synchronized void accept(Seen seen) {
        if (!Window.isStory(seen.event()) || seen.event() instanceof Event.Lesson) {
            return;
        }
        picture = picture.with(seen.event());
        try {
            if (Files.exists(file) && Files.size(file) < MOST_BYTES) {
                // The leading newline terminates a line that a killed view left incomplete.
                Files.writeString(file, "\n" + EventJson.write(seen), StandardOpenOption.APPEND);
            } else if (!picture.nodes().isEmpty()) {
                begin(seen.at());
            }
        } catch (IOException _) {
            return; // the lab is being taken down, or its disk is full
        }
    }

    private void begin(long at) throws IOException {
        var folder = Objects.requireNonNull(file.getParent());
        if (Files.notExists(folder)) {
            Files.createDirectory(folder);
        }
        var lines = picture.events().stream().map(it -> EventJson.write(new Seen(at, it)));
        Files.writeString(file, lines.collect(Collectors.joining("\n")));
    }
}
