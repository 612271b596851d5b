package turtlelab.classroom.room.roll;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.room.message.PrivateFile;

/**
 * The persistent store of a roster: one line for the room, then one per seat.
 */
public final class Store {
    /**
 * How long a seat is kept after its last report.
 */
    static final Duration KEPT = Duration.ofHours(24);

    /** The first line. */
    record Head(String code, long written) {}

    private final Optional<PrivateFile> file;

    private Store(Optional<PrivateFile> file) {
        this.file = file;
    }

    public static Store in(PrivateFile file) {
        return new Store(Optional.of(file));
    }

    /** Keeps nothing. */
    public static Store none() {
        return new Store(Optional.empty());
    }

    /** Removes the file of a room that closed more than a day ago. */
    public void dropIfOld(InstantSource clock) {
        if (head().filter(it -> it.written() < clock.millis() - KEPT.toMillis()).isPresent()) {
            file.ifPresent(PrivateFile::delete);
        }
    }

    Optional<Head> head() {
        return file.flatMap(it -> it.first(Head.class));
    }

    List<Entry> entries() {
        return file.map(it -> it.all(Entry.class)).orElse(List.of());
    }

    void write(Head head, List<Entry> entries) {
        file.ifPresent(it -> it.write(Stream.concat(Stream.of(head), entries.stream()).toList()));
    }
}
