package turtlelab.classroom.picture;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.event.Event;

/**
 * An immutable view of a lab: the latest event of each kind of state.
 */
public final class Picture {
    /**
 * The number of log entries retained.
 */
    static final int ENTRIES = 64;

    private static final Picture NOTHING = new Picture(Map.of());

    private final Map<Slot, Event> states;

    /**
 * The key of a state; the name is empty for lab-wide state.
 */
    private record Slot(Class<? extends Event> type, String name) {}

    private Picture(Map<Slot, Event> states) {
        this.states = states;
    }

    public static Picture empty() {
        return NOTHING;
    }

    /**
 * False for a duplicate state, or a state of a node that is not in the lab.
 */
    public boolean isNews(Event event) {
        return slot(event)
                .map(slot -> isHere(slot) && !merged(event).equals(states.get(slot)))
                .orElse(true);
    }

    /**
 * Returns the view after this event.
 */
    public Picture with(Event event) {
        var slot = slot(event);
        if (slot.isEmpty()) {
            return this;
        }
        var next = new LinkedHashMap<>(states);
        next.put(slot.get(), merged(event));
        if (event instanceof Event.Lab lab) {
            next.keySet().removeIf(it -> !it.name().isEmpty() && !lab.nodes().contains(it.name()));
        }
        if (event instanceof Event.Node node && node.condition() == Event.Condition.STOPPED) {
            next.remove(new Slot(Event.Role.class, node.name())); // the role ends with the process
        }
        return new Picture(next);
    }

    /**
 * Returns events that rebuild this view from an empty one.
 */
    public List<Event> events() {
        return states.values().stream()
                .sorted(Comparator.comparing(it -> !(it instanceof Event.Lab)))
                .toList();
    }

    public List<String> nodes() {
        return state(Event.Lab.class, "").map(Event.Lab::nodes).orElse(List.of());
    }

    public Optional<Event.Node> node(String name) {
        return state(Event.Node.class, name);
    }

    public Event.Condition condition(String name) {
        return node(name).map(Event.Node::condition).orElse(Event.Condition.UNKNOWN);
    }

    public boolean answers(String name) {
        return switch (condition(name)) {
            case HEALTHY, UNHEALTHY -> true;
            case PAUSED, STOPPED, UNKNOWN -> false;
        };
    }

    /**
 * Empty unless the node responds, so never stale.
 */
    public Optional<Event.Role> role(String name) {
        return lastRole(name).filter(_ -> answers(name));
    }

    Optional<Event.Role> lastRole(String name) {
        return state(Event.Role.class, name);
    }

    /**
 * Empty unless the node responds.
 */
    public Optional<Event.Log> log(String name) {
        return state(Event.Log.class, name).filter(_ -> answers(name));
    }

    /**
 * Returns the nodes in this role, highest term first.
 */
    public List<Event.Role> holders(Event.Office office) {
        return nodes().stream()
                .flatMap(name -> role(name).stream())
                .filter(it -> it.role() == office)
                .sorted(Comparator.comparingLong(Event.Role::term).reversed())
                .toList();
    }

    public Optional<String> leader() {
        return holders(Event.Office.LEADER).stream().findFirst().map(Event.Role::name);
    }

    public List<Event.Member> members() {
        return state(Event.Members.class, "").map(Event.Members::members).orElse(List.of());
    }

    public Optional<Event.Member> member(String name) {
        return members().stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /**
 * Returns the voters' names; all nodes until the membership is known.
 */
    public List<String> voters() {
        return members().isEmpty()
                ? nodes()
                : members().stream().filter(it -> !it.learner()).map(Event.Member::name).toList();
    }

    /**
 * Returns the voters that know a leader.
 */
    public List<String> partakers() {
        return voters().stream()
                .filter(name -> role(name).flatMap(Event.Role::leader).isPresent())
                .toList();
    }

    public List<Event.Fault> faults() {
        return state(Event.Faults.class, "").map(Event.Faults::faults).orElse(List.of());
    }

    /**
 * The rate of the lab clock.
 */
    public double rate() {
        return state(Event.Clock.class, "").map(Event.Clock::rate).orElse(1.0);
    }

    public boolean hasLesson() {
        return state(Event.Lesson.class, "").filter(it -> !it.name().isEmpty()).isPresent();
    }

    private <T extends Event> Optional<T> state(Class<T> type, String name) {
        return Optional.ofNullable(states.get(new Slot(type, name))).map(type::cast);
    }

    private boolean isHere(Slot slot) {
        return slot.name().isEmpty() || nodes().contains(slot.name());
    }

    private Event merged(Event event) {
        return event instanceof Event.Log log ? merged(log) : event;
    }

    private Event.Log merged(Event.Log log) {
        long from = log.entries().isEmpty() ? Long.MAX_VALUE : log.entries().getFirst().index();
        long last = log.last().orElse(0L);
        var kept =
                state(Event.Log.class, log.name()).stream()
                        .flatMap(it -> it.entries().stream())
                        .filter(it -> it.index() < from);
        var entries =
                Stream.concat(kept, log.entries().stream())
                        .filter(it -> it.index() <= last && it.index() > last - ENTRIES)
                        .toList();
        return new Event.Log(log.name(), log.last(), log.commit(), log.applied(), entries);
    }

    private static Optional<Slot> slot(Event event) {
        Optional<String> name =
                switch (event) {
                    case Event.Node it -> Optional.of(it.name());
                    case Event.Role it -> Optional.of(it.name());
                    case Event.Log it -> Optional.of(it.name());
                    case Event.Lab _, Event.Members _, Event.Faults _ -> Optional.of("");
                    case Event.Clock _, Event.Caption _, Event.Lesson _ -> Optional.of("");
                    case Event.Patience _, Event.Message _, Event.Flow _ -> Optional.empty();
                    case Event.Key _, Event.Unlisted _, Event.Moment _ -> Optional.empty();
                };
        return name.map(it -> new Slot(event.getClass(), it));
    }
}
