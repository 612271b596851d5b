package turtlelab.classroom.room.trainer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.web.PageServer;
import turtlelab.classroom.web.WebSite;
import turtlelab.classroom.web.WebToken;
import turtlelab.common.base.Clock;
import turtlelab.common.base.IoErrors;

/** An open room: one port for the participants, the trainer's page and the trainer's terminal. */
public final class RoomServer implements AutoCloseable {
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(1);

    private final RoomRoster roster;
    private final RoomFolder folder;
    private final Clock time;
    private final WebToken key = WebToken.generate();
    private final PageServer server;
    private final RoomAddress address;
    private volatile long lastUsed;

    private RoomServer(RoomAddress where, RoomRoster roster, RoomFolder folder, Clock time) throws IOException {
        this.roster = roster;
        this.folder = folder;
        this.time = time;
        lastUsed = time.nanos();
        var routes = new RoomRoutes(roster, key, () -> lastUsed = time.nanos());
        server = PageServer.start(
                where.socket(), WebSite.of("room"), PageServer.IDLE_TIMEOUT, roster.pageToken(), routes::register);
        address = new RoomAddress(where.host(), server.origin().getPort());
    }

    /**
     * Starts listening; port 0 picks a free one.
     *
     * @throws IOException if it cannot listen; the message names the fix
     */
    public static RoomServer open(RoomAddress where, RoomRoster roster, RoomFolder folder, Clock time)
            throws IOException {
        var room = new RoomServer(where, roster, folder, time);
        try {
            roster.save();
            var open = new RoomFolder.Open(room.address.toString(), room.key.text());
            folder.open().write(List.of(open));
            return room;
        } catch (UncheckedIOException e) {
            room.server.close();
            throw e;
        }
    }

    public RoomAddress address() {
        return address;
    }

    /** The trainer's page, with its token. */
    public URI page() {
        return server.address();
    }

    /**
     * Saves the roster periodically, until there has been no request for an hour.
     *
     * @param warning called when saving starts to fail; the room stays open
     */
    public void runUntilIdle(Consumer<String> warning) throws InterruptedException {
        boolean isStored = true;
        while (time.since(lastUsed).compareTo(IDLE_TIMEOUT) < 0) {
            time.pause(SAVE_INTERVAL);
            try {
                roster.save();
                isStored = true;
            } catch (UncheckedIOException e) {
                if (isStored) {
                    var cause = Objects.requireNonNull(e.getCause());
                    warning.accept("cannot write %s (%s): a restart would lose the seats"
                            .formatted(folder.roster().path(), IoErrors.describe(cause)));
                }
                isStored = false;
            }
        }
    }

    /** Closes the port. The seats stay in the store, and come back to a room that opens again. */
    @Override
    public void close() {
        roster.releaseListeners();
        server.close();
        folder.open().delete();
        roster.save();
    }
}
