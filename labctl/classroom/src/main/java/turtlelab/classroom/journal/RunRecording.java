package turtlelab.classroom.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import turtlelab.classroom.event.EventJson;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.TimedEvent;
import turtlelab.classroom.state.LabViewState;
import turtlelab.common.host.HostFiles;

/**
 * A JSON-lines file of the events that a replay shows, keys and values included. Of several views
 * of a lab only one writes it. Writing is best effort: the view also works without it.
 */
public final class RunRecording implements AutoCloseable {
    private static final int MAX_BYTES = 8 << 20;

    /** A lab that ends this early in a recording was being replaced when it began. */
    private static final long LEFTOVER_MILLIS = 3000;

    private final Supplier<Path> location;
    private @Nullable Path openFile;
    private @Nullable FileChannel channel;
    private Optional<LabEvent> lastProgress = Optional.empty();

    /** The file may move, and is begun anew if it is deleted. Its directory must exist. */
    public RunRecording(Supplier<Path> location) {
        this.location = location;
    }

    /** Appends an event, given the state after it. */
    public synchronized void add(TimedEvent timed, LabViewState view) {
        if (!isShown(timed.event(), view)) {
            return;
        }
        try {
            var file = location.get();
            var events = List.of(timed.event());
            if (channel == null || !file.equals(openFile) || Files.notExists(file) || channel.size() > MAX_BYTES) {
                close();
                if (!open(file, timed.event(), view)) {
                    return;
                }
                events = Stream.concat(view.events().stream().filter(it -> isShown(it, view)), events.stream())
                        .toList();
            }
            for (var event : events) {
                // The leading newline terminates a line that a killed view left incomplete.
                Objects.requireNonNull(channel)
                        .write(UTF_8.encode("\n" + EventJson.write(new TimedEvent(timed.at(), event))));
            }
        } catch (IOException | OverlappingFileLockException _) {
            close(); // the lab is being taken down, or its disk is full
        }
    }

    /**
     * Only a lab begins a recording. Its end still goes into an existing one, because a replay finds the next lab's
     * setup by it. The file can be closed by then: the view interrupts the lab's sources, also while they write.
     */
    private boolean open(Path file, LabEvent event, LabViewState view) throws IOException {
        var options = EnumSet.of(StandardOpenOption.APPEND);
        if (!view.nodes().isEmpty()) {
            options.add(StandardOpenOption.CREATE);
        } else if (!(event instanceof LabEvent.Lab)) {
            return false;
        }
        var opened = HostFiles.openPrivately(file, options);
        channel = opened;
        openFile = file;
        // The lock covers one byte far beyond the end, because Windows keeps readers out of a locked range.
        if (opened.tryLock(Long.MAX_VALUE - 1, 1, false) == null) {
            close();
            return false;
        }
        if (opened.size() > MAX_BYTES) {
            opened.truncate(0);
        }
        return true;
    }

    private boolean isShown(LabEvent event, LabViewState view) {
        if (event instanceof LabEvent.Progress) {
            boolean isNew = !lastProgress.equals(Optional.of(event));
            lastProgress = Optional.of(event);
            return isNew;
        }
        return switch (event) {
            case LabEvent.Message _ -> view.rate() < 1;
            case LabEvent.Patience _, LabEvent.Flow _, LabEvent.Metrics _, LabEvent.Course _, LabEvent.Pager _ -> false;
            case LabEvent.Leases _, LabEvent.Order _, LabEvent.Figures _ -> false;
            default -> true;
        };
    }

    /** The recorded events; none if there is no such file. */
    public static List<TimedEvent> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return List.of();
        }
        var events = new String(Files.readAllBytes(file), UTF_8)
                .lines()
                .flatMap(it -> EventJson.read(it).stream())
                .toList();
        for (int i = 0;
                i < events.size() && events.get(i).at() - events.getFirst().at() < LEFTOVER_MILLIS;
                i++) {
            if (events.get(i).event() instanceof LabEvent.Lab lab && lab.nodes().isEmpty()) {
                var kept = events.subList(0, i).stream().filter(it -> it.event() instanceof LabEvent.Lesson);
                return Stream.concat(kept, events.stream().skip(i)).toList();
            }
        }
        return events;
    }

    @Override
    public synchronized void close() {
        try (var _ = channel) {
            channel = null;
        } catch (IOException _) {
            return; // nothing is buffered
        }
    }
}
