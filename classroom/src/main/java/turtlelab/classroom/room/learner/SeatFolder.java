package turtlelab.classroom.room.learner;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.room.message.PrivateFile;

/**
 * The directory in which a learner's machine stores its room state.
 */
public record SeatFolder(Path path) {
    /**
 * The time since which the room has been unreachable.
 */
    record Silence(long since) {}

    public Optional<Membership> membership() {
        return seat().first(Membership.class);
    }

    public void take(Membership membership) {
        seat().write(List.of(membership));
        silence().delete();
    }

    /**
 * Returns when the room became unreachable; empty while it responds.
 */
    public Optional<Instant> silentSince() {
        return silence().first(Silence.class).map(it -> Instant.ofEpochMilli(it.since()));
    }

    void noteSilence(Instant now) {
        if (silentSince().isEmpty() && membership().isPresent()) {
            silence().write(List.of(new Silence(now.toEpochMilli())));
        }
    }

    void noteAnswer() {
        silence().delete();
    }

    private PrivateFile seat() {
        return new PrivateFile(path.resolve("seat.json"));
    }

    private PrivateFile silence() {
        return new PrivateFile(path.resolve("silence.json"));
    }
}
