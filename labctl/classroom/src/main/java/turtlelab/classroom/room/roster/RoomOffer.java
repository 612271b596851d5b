package turtlelab.classroom.room.roster;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.classroom.room.message.EmptyIfAbsent;
import turtlelab.classroom.web.WebException;

/**
 * A lesson or incident that the trainer can offer. It is sent as an ordinary message with the
 * command that starts it, so it runs nothing and every version of labctl shows it. The live view
 * adds a button to that command.
 *
 * @param kind {@code lesson}, {@code incident}, {@link #TALK} or {@link #BREAK}
 * @param name what the trainer sees
 * @param arguments of its {@code start} command, which need not reveal the name
 */
public record RoomOffer(
        String kind, String name, @EmptyIfAbsent String arguments) {
    /** The kind of an agenda's item that starts nothing; its name is its length. */
    public static final String BREAK = "break";

    /** The kind of an agenda's item in which the trainer speaks; its name is its title. */
    public static final String TALK = "talk";

    public RoomOffer(String kind, String name) {
        this(kind, name, name);
    }

    /** The same on this engine; empty for the default. */
    public RoomOffer on(String engine) {
        if (!engine.matches("|turtled|etcd(@[0-9.]{1,12})?")) {
            throw new WebException(400, "no such engine: use turtled, etcd or etcd@VERSION");
        }
        return engine.isEmpty() ? this : new RoomOffer(kind, name, arguments + " --engine " + engine);
    }

    static List<RoomOffer> all(Collection<String> lessons, List<String> incidents) {
        return Stream.concat(
                        lessons.stream().map(it -> new RoomOffer("lesson", it)),
                        incidents.stream().map(it -> new RoomOffer("incident", it)))
                .toList();
    }

    public String message() {
        return switch (kind) {
            case BREAK -> "We take a break of " + name + ".";
            case TALK -> "We continue with a talk: " + name;
            default -> "Please start this %s: `labctl %s start %s`".formatted(kind, kind, arguments);
        };
    }
}
