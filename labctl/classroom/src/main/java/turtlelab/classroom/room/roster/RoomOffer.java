package turtlelab.classroom.room.roster;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A lesson or incident that the teacher can offer. It is sent as an ordinary message with the
 * command that starts it, so it runs nothing and every version of labctl shows it. The live view
 * adds a button to that command.
 *
 * @param kind {@code lesson} or {@code incident}
 */
public record RoomOffer(String kind, String name) {
    public static RoomOffer ofIncident(String name) {
        return new RoomOffer("incident", name);
    }

    static List<RoomOffer> all(Collection<String> lessons, List<String> incidents) {
        return Stream.concat(
                        lessons.stream().map(it -> new RoomOffer("lesson", it)),
                        incidents.stream().map(RoomOffer::ofIncident))
                .toList();
    }

    public String message() {
        return "Please start this %s: `labctl %s start %s`".formatted(kind, kind, name);
    }
}
