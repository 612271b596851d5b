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
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.state.LabViewState;

/**
 * A JSON-lines file of a lab's significant events, from which the next view resumes. It holds no
 * keys or values. Writing is best effort: the view also works without it.
 */
public final class EventLogFile implements Consumer<TimedEvent> {
    private static final int MAX_BYTES = 2 << 20;

    private final Path file;
    private LabViewState view = LabViewState.empty();

    /** The file is written only while its grandparent, the lab directory, exists. */
    public EventLogFile(Path file) {
        this.file = file;
    }

    /** Returns the stored events, unless the last is over ten minutes old or in the future. */
    public List<TimedEvent> read(Instant now) {
        try {
            var text = new String(Files.readAllBytes(file), UTF_8);
            var events = text.lines().flatMap(it -> EventJson.read(it).stream()).toList();
            long age = events.isEmpty()
                    ? -1
                    : now.toEpochMilli() - events.getLast().at();
            return age >= 0 && age <= EventWindow.RETENTION.toMillis() ? events : List.of();
        } catch (IOException _) { // no file yet
            return List.of();
        }
    }

    @Override
    public synchronized void accept(TimedEvent timed) {
        boolean isKept = EventWindow.isSignificant(timed.event()) || isMove(timed.event());
        if (!isKept || isParticipantState(timed.event()) || namesKeys(timed.event())) {
            return;
        }
        view = view.with(timed.event());
        try {
            if (Files.exists(file) && Files.size(file) < MAX_BYTES) {
                // The leading newline terminates a line that a killed view left incomplete.
                Files.writeString(file, "\n" + EventJson.write(timed), StandardOpenOption.APPEND);
            } else if (!view.nodes().isEmpty()) {
                begin(timed.at());
            }
        } catch (IOException _) {
            return; // the lab is being taken down, or its disk is full
        }
    }

    /** The stage keeps its earlier arrows across a restart. The relay reports the held messages again by itself. */
    private boolean isMove(LabEvent event) {
        return event instanceof LabEvent.Message it && it.fate() != LabEvent.Delivery.HELD && view.rate() == 0;
    }

    private static boolean isParticipantState(LabEvent event) {
        return event instanceof LabEvent.Lesson || event instanceof LabEvent.Course || event instanceof LabEvent.Pager;
    }

    private static boolean namesKeys(LabEvent event) {
        return event instanceof LabEvent.Moment it
                && (it.topic() == LabEvent.Topic.COMMIT || it.topic() == LabEvent.Topic.OVERWRITE);
    }

    private void begin(long at) throws IOException {
        var folder = Objects.requireNonNull(file.getParent());
        if (Files.notExists(folder)) {
            Files.createDirectory(folder);
        }
        var lines = view.events().stream().map(it -> EventJson.write(new TimedEvent(at, it)));
        Files.writeString(file, lines.collect(Collectors.joining("\n")));
    }
}
