package turtlelab.classroom.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.event.LabEvent.Health;
import turtlelab.classroom.event.LabEvent.RaftRole;

/** Builders of events and view states for tests. */
public final class ViewFixtures {
    private ViewFixtures() {}

    /** So many turtles, t1 and on, of which t1 leads in term 2. */
    public static List<LabEvent> healthy(int count) {
        var names = IntStream.rangeClosed(1, count).mapToObj(i -> "t" + i).toList();
        var events = new ArrayList<LabEvent>(List.of(new LabEvent.Lab("turtled", "local", names)));
        for (var name : names) {
            events.add(role(name, name.equals("t1") ? RaftRole.LEADER : RaftRole.FOLLOWER, 2, "t1"));
            events.add(node(name, Health.HEALTHY));
        }
        return events;
    }

    /** Three of them, after these events. */
    public static LabViewState after(LabEvent... events) {
        return fold(Stream.concat(healthy(3).stream(), Stream.of(events)).toList());
    }

    public static LabViewState fold(List<LabEvent> events) {
        var viewState = LabViewState.empty();
        for (var event : events) {
            viewState = viewState.with(event);
        }
        return viewState;
    }

    public static LabEvent.Node node(String name, Health health) {
        return new LabEvent.Node(name, health, "");
    }

    /** The leader is empty where it knows none. */
    public static LabEvent.Role role(String name, RaftRole raftRole, long term, String leader) {
        var known = Optional.of(leader).filter(it -> !it.isEmpty());
        return new LabEvent.Role(name, raftRole, term, known, Optional.empty());
    }

    /** Entries of these terms, from an index on. */
    public static LabEvent.Log log(String name, long commit, long from, long... terms) {
        var entries = IntStream.range(0, terms.length)
                .mapToObj(i -> new LabEvent.Entry(from + i, terms[i], "put", "k", Optional.empty()))
                .toList();
        return new LabEvent.Log(name, Optional.of(from + terms.length - 1), commit, commit, entries);
    }
}
