package turtlelab.classroom.room.roster;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.TrainerNotice;

/** A roster with a manual clock and the lesson {@code quorum}: five minutes, three steps. */
final class RosterFixture {
    static final InetAddress HERE = InetAddress.getLoopbackAddress();

    Instant now = Instant.parse("2030-01-01T09:00:00Z");
    RoomRoster roster;

    private final Random random = new Random(1);
    private final RosterStore store;

    RosterFixture(RosterStore store) {
        this.store = store;
        roster = reopened();
    }

    RoomRoster reopened() {
        var question = new LessonOutline.Question("How many?", List.of("one", "two"), 2);
        return new RoomRoster(
                store,
                Map.of("quorum", new LessonOutline(5, 3, Map.of(1, question), Map.of(2, "Who leads?"))),
                List.of("molasses"),
                () -> now,
                random);
    }

    void pass(Duration length) {
        now = now.plus(length);
    }

    String join(String name) {
        return roster.join(HERE, "", new SeatMessage.Join(roster.code(), name)).token();
    }

    /** Reports, half a second later. */
    void at(String token, int step, boolean met, int attempts, int seconds) {
        pass(Duration.ofMillis(500));
        roster.report(token, new SeatMessage.At("quorum", step, met, attempts, 1, seconds, "1"));
    }

    RosterRow first() {
        return roster.rows().getFirst();
    }

    List<TrainerNotice> notices(String token, long after) {
        pass(Duration.ofMillis(500));
        return roster.listen(token, new SeatMessage.Listen(after)).getNow(List.of());
    }
}
