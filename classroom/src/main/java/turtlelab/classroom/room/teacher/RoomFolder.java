package turtlelab.classroom.room.teacher;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.PrivateFile;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.Wire;
import turtlelab.classroom.room.roll.Store;
import turtlelab.classroom.web.Refusal;
import turtlelab.join.base.Json;

/**
 * The teacher's directory, through which a terminal finds and calls the open room.
 */
public record RoomFolder(Path path) {
    /** Where the room listens, and the key that it takes from a terminal. */
    record Open(String address, String key) {}

    public Store store() {
        return Store.in(roll());
    }

    public PrivateFile roll() {
        return new PrivateFile(path.resolve("room.jsonl"));
    }

    PrivateFile open() {
        return new PrivateFile(path.resolve("open.json"));
    }

    /** The room as it is now; empty when it is closed. */
    public Optional<Order.Shown> show() {
        try {
            return give(new Order.Show(), Order.Shown.class);
        } catch (Refusal _) { // our server was killed, and another one has its port
            return Optional.empty();
        }
    }

    /**
 * Sends a command.
 * @return empty if the room is closed
 * @throws Refusal if the room rejects it
 */
    public <T> Optional<T> give(Order order, Class<T> answer) {
        return open().first(Open.class)
                .flatMap(open -> carry(open, order))
                .map(json -> Wire.read(json, answer));
    }

    private static Optional<String> carry(Open open, Order order) {
        var path = RoomRoutes.TERMINAL + Order.name(order.getClass());
        try {
            var carrier = Carrier.to(RoomAddress.parse(open.address()));
            return Optional.of(carrier.carry(path, open.key(), Json.write(order)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
