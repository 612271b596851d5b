package turtlelab.classroom.room.teacher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.roll.Roll;
import turtlelab.classroom.web.Site;
import turtlelab.classroom.web.Token;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Reason;

/** An open room: one port for the learners, the teacher's page and the teacher's terminal. */
public final class RoomServer implements AutoCloseable {
    private static final Duration BETWEEN_WRITES = Duration.ofSeconds(2);
    private static final Duration DESERTED = Duration.ofHours(1);

    private final Roll roll;
    private final RoomFolder folder;
    private final Clock time;
    private final Token key = Token.fresh();
    private final Site site;
    private final RoomAddress address;
    private volatile long lastUsed;

    private RoomServer(RoomAddress where, Roll roll, RoomFolder folder, Clock time)
            throws IOException {
        this.roll = roll;
        this.folder = folder;
        this.time = time;
        lastUsed = time.nanos();
        var routes = new RoomRoutes(roll, key, () -> lastUsed = time.nanos());
        site = Site.start(where.socket(), "room", routes::enterIn);
        address = new RoomAddress(where.host(), site.origin().getPort());
    }

    /**
 * Starts listening; port 0 picks a free one.
 * @throws IOException if it cannot listen; the message names the fix
 */
    public static RoomServer open(RoomAddress where, Roll roll, RoomFolder folder, Clock time)
            throws IOException {
        var room = new RoomServer(where, roll, folder, time);
        try {
            roll.keep();
            var open = new RoomFolder.Open(room.address.toString(), room.key.text());
            folder.open().write(List.of(open));
            return room;
        } catch (UncheckedIOException e) {
            room.site.close();
            throw e;
        }
    }

    public RoomAddress address() {
        return address;
    }

    /** The teacher's page, with its token. */
    public URI page() {
        return site.address();
    }

    /**
 * Saves the roster periodically, until there has been no request for an hour.
 * @param warning called when saving starts to fail; the room stays open
 */
    public void stayWhileUsed(Consumer<String> warning) throws InterruptedException {
        boolean isStored = true;
        while (time.since(lastUsed).compareTo(DESERTED) < 0) {
            time.pause(BETWEEN_WRITES);
            try {
                roll.keep();
                isStored = true;
            } catch (UncheckedIOException e) {
                if (isStored) {
                    var cause = Objects.requireNonNull(e.getCause());
                    warning.accept(
                            "cannot write %s (%s): a restart would lose the seats"
                                    .formatted(folder.roll().path(), Reason.of(cause)));
                }
                isStored = false;
            }
        }
    }

    /** Closes the port. The seats stay in the store, and come back to a room that opens again. */
    @Override
    public void close() {
        roll.releaseListeners();
        site.close();
        folder.open().delete();
        roll.keep();
    }
}
