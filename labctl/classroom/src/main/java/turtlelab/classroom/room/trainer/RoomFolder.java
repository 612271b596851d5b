package turtlelab.classroom.room.trainer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.classroom.room.message.PrivateJsonFile;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.RoomJson;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.roster.RosterStore;
import turtlelab.classroom.web.WebException;
import turtlelab.common.base.Json;

/** The trainer's directory, through which a terminal finds and calls the open room. */
public record RoomFolder(Path path) {
    /** Where the room listens, and the key that it takes from a terminal. */
    record Open(String address, String key) {}

    public RosterStore store() {
        return RosterStore.in(roster());
    }

    public PrivateJsonFile roster() {
        return new PrivateJsonFile(path.resolve("room.jsonl"));
    }

    PrivateJsonFile open() {
        return new PrivateJsonFile(path.resolve("open.json"));
    }

    /** The room as it is now; empty when it is closed. */
    public Optional<TrainerCommand.Shown> show() {
        try {
            return send(new TrainerCommand.Show(), TrainerCommand.Shown.class);
        } catch (WebException _) { // our server was killed, and another one has its port
            return Optional.empty();
        }
    }

    /**
     * Sends a command.
     *
     * @return empty if the room is closed
     * @throws WebException if the room rejects it
     */
    public <T> Optional<T> send(TrainerCommand command, Class<T> responseType) {
        return open().first(Open.class)
                .flatMap(open -> post(open, command))
                .map(json -> RoomJson.read(json, responseType));
    }

    private static Optional<String> post(Open open, TrainerCommand command) {
        var path = RoomRoutes.TERMINAL + TrainerCommand.name(command.getClass());
        try {
            var transport = RoomTransport.to(RoomAddress.parse(open.address()));
            return Optional.of(transport.post(path, open.key(), Json.write(command)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
