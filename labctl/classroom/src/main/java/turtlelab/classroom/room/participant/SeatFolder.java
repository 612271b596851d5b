package turtlelab.classroom.room.participant;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.room.message.PrivateJsonFile;

/** The directory in which a participant's machine stores its room state. */
public record SeatFolder(Path path) {
    /** The time since which the room has been unreachable. */
    record Unreachable(long since) {}

    public Optional<RoomMembership> membership() {
        return seat().first(RoomMembership.class);
    }

    public void save(RoomMembership membership) {
        seat().write(List.of(membership));
        unreachableFile().delete();
    }

    /** Returns when the room became unreachable; empty while it responds. */
    public Optional<Instant> unreachableSince() {
        return unreachableFile().first(Unreachable.class).map(it -> Instant.ofEpochMilli(it.since()));
    }

    void markUnreachable(Instant now) {
        if (unreachableSince().isEmpty() && membership().isPresent()) {
            unreachableFile().write(List.of(new Unreachable(now.toEpochMilli())));
        }
    }

    void markReachable() {
        unreachableFile().delete();
    }

    private PrivateJsonFile seat() {
        return new PrivateJsonFile(path.resolve("seat.json"));
    }

    private PrivateJsonFile unreachableFile() {
        return new PrivateJsonFile(path.resolve("silence.json"));
    }
}
