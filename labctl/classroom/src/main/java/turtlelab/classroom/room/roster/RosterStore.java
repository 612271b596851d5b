package turtlelab.classroom.room.roster;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.room.message.PrivateJsonFile;

/** The persistent store of a roster: one line for the room, then one per seat. */
public final class RosterStore {
    /** How long a seat is kept after its last report. */
    static final Duration RETENTION = Duration.ofHours(24);

    /** The first line, with the number of the agenda's current item and the token of the trainer's page. */
    record Header(
            String code,
            long written,
            @EmptyIfAbsent int agendaItem,
            @EmptyIfAbsent String pageToken) {}

    private final Optional<PrivateJsonFile> file;

    private RosterStore(Optional<PrivateJsonFile> file) {
        this.file = file;
    }

    public static RosterStore in(PrivateJsonFile file) {
        return new RosterStore(Optional.of(file));
    }

    /** Keeps nothing. */
    public static RosterStore none() {
        return new RosterStore(Optional.empty());
    }

    /** Removes the file of a room that closed more than a day ago. */
    public void dropIfOld(InstantSource clock) {
        if (header().filter(it -> it.written() < clock.millis() - RETENTION.toMillis())
                .isPresent()) {
            file.ifPresent(PrivateJsonFile::delete);
        }
    }

    Optional<Header> header() {
        return file.flatMap(it -> it.first(Header.class));
    }

    List<SeatRecord> entries() {
        return file.map(it -> it.all(SeatRecord.class)).orElse(List.of());
    }

    void write(Header header, List<SeatRecord> entries) {
        file.ifPresent(it ->
                it.write(Stream.concat(Stream.of(header), entries.stream()).toList()));
    }
}
