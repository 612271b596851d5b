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

/** The teacher's files, and through them the way from a terminal to the room that is open. */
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
        } catch (Refusal _) { // ours was killed, and another has its port now
            return Optional.empty();
        }
    }

    /**
     * Gives an order.
     *
     * @return empty when the room is closed
     * @throws Refusal when the room says no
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
