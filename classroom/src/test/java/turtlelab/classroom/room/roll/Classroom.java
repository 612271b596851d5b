package turtlelab.classroom.room.roll;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Notice;

/**
 * A roster with a manual clock and the lesson {@code quorum}: five minutes, three steps.
 */
final class Classroom {
    static final InetAddress HERE = InetAddress.getLoopbackAddress();

    Instant now = Instant.parse("2030-01-01T09:00:00Z");
    Roll roll;

    private final Random chance = new Random(1);
    private final Store store;

    Classroom(Store store) {
        this.store = store;
        roll = reopened();
    }

    Roll reopened() {
        return new Roll(store, Map.of("quorum", new Plan(5, 3)), () -> now, chance);
    }

    void pass(Duration length) {
        now = now.plus(length);
    }

    String join(String name) {
        return roll.join(HERE, "", new Message.Join(roll.code(), name)).token();
    }

    /** Reports, half a second later. */
    void at(String token, int step, boolean met, int attempts, int seconds) {
        pass(Duration.ofMillis(500));
        roll.at(token, new Message.At("quorum", step, met, attempts, 1, seconds, "1"));
    }

    Row first() {
        return roll.rows().getFirst();
    }

    List<Notice> notices(String token, long after) {
        pass(Duration.ofMillis(500));
        return roll.listen(token, new Message.Listen(after)).getNow(List.of());
    }
}
