package turtlelab.classroom.picture;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.classroom.event.Event;
import turtlelab.classroom.event.Event.Condition;
import turtlelab.classroom.event.Event.Office;

/**
 * Builders of events and view states for tests.
 */
public final class Scene {
    private Scene() {}

    /** So many turtles, t1 and on, of which t1 leads in term 2. */
    public static List<Event> healthy(int count) {
        var names = IntStream.rangeClosed(1, count).mapToObj(i -> "t" + i).toList();
        var events = new ArrayList<Event>(List.of(new Event.Lab("turtled", "local", names)));
        for (var name : names) {
            events.add(role(name, name.equals("t1") ? Office.LEADER : Office.FOLLOWER, 2, "t1"));
            events.add(node(name, Condition.HEALTHY));
        }
        return events;
    }

    /** Three of them, after these events. */
    public static Picture after(Event... events) {
        return fold(Stream.concat(healthy(3).stream(), Stream.of(events)).toList());
    }

    public static Picture fold(List<Event> events) {
        var picture = Picture.empty();
        for (var event : events) {
            picture = picture.with(event);
        }
        return picture;
    }

    public static Event.Node node(String name, Condition condition) {
        return new Event.Node(name, condition, "");
    }

    /** The leader is empty where it knows none. */
    public static Event.Role role(String name, Office office, long term, String leader) {
        var known = Optional.of(leader).filter(it -> !it.isEmpty());
        return new Event.Role(name, office, term, known, Optional.empty());
    }

    /** Entries of these terms, from an index on. */
    public static Event.Log log(String name, long commit, long from, long... terms) {
        var entries =
                IntStream.range(0, terms.length)
                        .mapToObj(i -> new Event.Entry(from + i, terms[i], "put", "k"))
                        .toList();
        return new Event.Log(name, Optional.of(from + terms.length - 1), commit, commit, entries);
    }
}
