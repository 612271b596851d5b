package turtlelab.classroom.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.event.LabEvent;

/** An immutable view of a lab: the latest event of each kind of state. */
public final class LabViewState {
    /** The number of log entries retained. */
    static final int ENTRIES = 64;

    private static final LabViewState EMPTY = new LabViewState(Map.of(), List.of());

    private final Map<Slot, LabEvent> states;

    /** They may wait for longer than any event is kept. */
    private final List<LabEvent.Message> held;

    /** The key of a state; the name is empty for lab-wide state. */
    private record Slot(Class<? extends LabEvent> type, String name) {}

    private LabViewState(Map<Slot, LabEvent> states, List<LabEvent.Message> held) {
        this.states = states;
        this.held = held;
    }

    public static LabViewState empty() {
        return EMPTY;
    }

    /** False for a duplicate state, or a state of a node that is not in the lab. */
    public boolean isNew(LabEvent event) {
        return slot(event)
                .map(slot -> isHere(slot) && !merged(event).equals(states.get(slot)))
                .orElse(true);
    }

    /** Returns the view after this event. */
    public LabViewState with(LabEvent event) {
        if (event instanceof LabEvent.Message message) {
            return withMessage(message);
        }
        var slot = slot(event);
        if (slot.isEmpty()) {
            return this;
        }
        var next = new LinkedHashMap<>(states);
        next.put(slot.get(), merged(event));
        if (event instanceof LabEvent.Lab lab) {
            next.keySet().removeIf(it -> !it.name().isEmpty() && !lab.nodes().contains(it.name()));
            if (lab.nodes().isEmpty()) {
                next.remove(new Slot(LabEvent.Leases.class, ""));
            }
        }
        if (event instanceof LabEvent.Node node && node.condition() == LabEvent.Health.STOPPED) {
            next.remove(new Slot(LabEvent.Role.class, node.name())); // the role ends with the process
            next.remove(new Slot(LabEvent.Cluster.class, node.name()));
        }
        boolean isResumed = event instanceof LabEvent.Clock clock && clock.rate() > 0;
        return new LabViewState(next, isResumed ? List.of() : held);
    }

    private LabViewState withMessage(LabEvent.Message message) {
        var others = held.stream().filter(it -> it.number() != message.number()).toList();
        if (message.fate() == LabEvent.Delivery.HELD) {
            return new LabViewState(
                    states, Stream.concat(others.stream(), Stream.of(message)).toList());
        }
        return others.size() == held.size() ? this : new LabViewState(states, others);
    }

    /** The messages that wait for their delivery, the oldest first. */
    public List<LabEvent.Message> held() {
        return held;
    }

    /** Returns events that rebuild this view from an empty one. */
    public List<LabEvent> events() {
        return Stream.concat(
                        states.values().stream().sorted(Comparator.comparing(it -> !(it instanceof LabEvent.Lab))),
                        held.stream())
                .toList();
    }

    public List<String> nodes() {
        return state(LabEvent.Lab.class, "").map(LabEvent.Lab::nodes).orElse(List.of());
    }

    public Optional<LabEvent.Node> node(String name) {
        return state(LabEvent.Node.class, name);
    }

    public LabEvent.Health condition(String name) {
        return node(name).map(LabEvent.Node::condition).orElse(LabEvent.Health.UNKNOWN);
    }

    public boolean responds(String name) {
        return switch (condition(name)) {
            case HEALTHY, UNHEALTHY -> true;
            case PAUSED, STOPPED, UNKNOWN -> false;
        };
    }

    /** Empty unless the node responds, so never stale. */
    public Optional<LabEvent.Role> role(String name) {
        return responds(name) ? lastRole(name) : Optional.empty();
    }

    Optional<LabEvent.Role> lastRole(String name) {
        return state(LabEvent.Role.class, name);
    }

    /** Empty unless the node responds. */
    public Optional<LabEvent.Log> log(String name) {
        return responds(name) ? lastLog(name) : Optional.empty();
    }

    Optional<LabEvent.Log> lastLog(String name) {
        return state(LabEvent.Log.class, name);
    }

    /** The engine of the lab; empty without one. */
    public String engine() {
        return state(LabEvent.Lab.class, "").map(LabEvent.Lab::engine).orElse("");
    }

    /** Returns the nodes in this role, highest term first. */
    public List<LabEvent.Role> inRole(LabEvent.RaftRole raftRole) {
        return nodes().stream()
                .flatMap(name -> role(name).stream())
                .filter(it -> it.role() == raftRole)
                .sorted(Comparator.comparingLong(LabEvent.Role::term).reversed())
                .toList();
    }

    /** The leader of the largest cluster. */
    public Optional<String> leader() {
        return inRole(LabEvent.RaftRole.LEADER).stream()
                .map(LabEvent.Role::name)
                .filter(it -> !isInOtherCluster(it))
                .findFirst();
    }

    /** The responding nodes by cluster ID, largest cluster first. A sound lab has one. */
    public List<Map.Entry<String, List<String>>> clusters() {
        var byId = new LinkedHashMap<String, List<String>>();
        nodes().stream()
                .filter(this::responds)
                .flatMap(name -> state(LabEvent.Cluster.class, name).stream())
                .forEach(it ->
                        byId.computeIfAbsent(it.id(), _ -> new ArrayList<>()).add(it.name()));
        return byId.entrySet().stream()
                .sorted(Comparator.comparingInt(it -> -it.getValue().size()))
                .toList();
    }

    /** Whether the node's cluster ID differs from that of the largest cluster. */
    public boolean isInOtherCluster(String name) {
        return clusters().stream().skip(1).anyMatch(it -> it.getValue().contains(name));
    }

    /** The ID of the cluster that {@link #members} belong to. */
    public Optional<String> membersCluster() {
        return state(LabEvent.Members.class, "").flatMap(LabEvent.Members::cluster);
    }

    public List<LabEvent.Member> members() {
        return state(LabEvent.Members.class, "").map(LabEvent.Members::members).orElse(List.of());
    }

    public Optional<LabEvent.Member> member(String name) {
        return members().stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** Returns the voters' names; all nodes until the membership is known. */
    public List<String> voters() {
        return members().isEmpty()
                ? nodes()
                : members().stream()
                        .filter(it -> !it.learner())
                        .map(LabEvent.Member::name)
                        .toList();
    }

    /** Returns the voters that know a leader. */
    public List<String> activeVoters() {
        return voters().stream()
                .filter(name -> role(name).flatMap(LabEvent.Role::leader).isPresent())
                .toList();
    }

    public List<LabEvent.Fault> faults() {
        return state(LabEvent.Faults.class, "").map(LabEvent.Faults::faults).orElse(List.of());
    }

    /** The rate of the lab clock. */
    public double rate() {
        return state(LabEvent.Clock.class, "").map(LabEvent.Clock::rate).orElse(1.0);
    }

    public boolean hasLesson() {
        return state(LabEvent.Lesson.class, "")
                .filter(it -> !it.name().isEmpty())
                .isPresent();
    }

    /** Why this action would make the lesson's step a dead end. */
    public Optional<String> findWarning(String action) {
        return state(LabEvent.Lesson.class, "")
                .flatMap(LabEvent.Lesson::controls)
                .flatMap(LabEvent.StepControls::guide)
                .map(it -> it.warnings().get(action));
    }

    private <T extends LabEvent> Optional<T> state(Class<T> type, String name) {
        return Optional.ofNullable(states.get(new Slot(type, name))).map(type::cast);
    }

    private boolean isHere(Slot slot) {
        return slot.name().isEmpty() || nodes().contains(slot.name());
    }

    private LabEvent merged(LabEvent event) {
        return event instanceof LabEvent.Log log ? merged(log) : event;
    }

    private LabEvent.Log merged(LabEvent.Log log) {
        long from = log.entries().isEmpty()
                ? Long.MAX_VALUE
                : log.entries().getFirst().index();
        long last = log.last().orElse(0L);
        var kept = state(LabEvent.Log.class, log.name()).stream()
                .flatMap(it -> it.entries().stream())
                .filter(it -> it.index() < from);
        var entries = Stream.concat(kept, log.entries().stream())
                .filter(it -> it.index() <= last && it.index() > last - ENTRIES)
                .toList();
        return new LabEvent.Log(log.name(), log.last(), log.commit(), log.applied(), entries);
    }

    private static Optional<Slot> slot(LabEvent event) {
        Optional<String> name = switch (event) {
            case LabEvent.Node it -> Optional.of(it.name());
            case LabEvent.Role it -> Optional.of(it.name());
            case LabEvent.Log it -> Optional.of(it.name());
            case LabEvent.Cluster it -> Optional.of(it.name());
            case LabEvent.Figures it -> Optional.of(it.name());
            case LabEvent.Course _, LabEvent.Pager _, LabEvent.Leases _ -> Optional.of("");
            case LabEvent.Lab _, LabEvent.Members _, LabEvent.Faults _ -> Optional.of("");
            case LabEvent.Clock _, LabEvent.Caption _, LabEvent.Lesson _ -> Optional.of("");
            case LabEvent.Patience _, LabEvent.Progress _, LabEvent.Metrics _, LabEvent.Message _, LabEvent.Flow _ ->
                Optional.empty();
            case LabEvent.Key _,
                    LabEvent.Unlisted _,
                    LabEvent.KeysReset _,
                    LabEvent.Rejection _,
                    LabEvent.Call _,
                    LabEvent.Order _,
                    LabEvent.Moment _ -> Optional.empty();
        };
        return name.map(it -> new Slot(event.getClass(), it));
    }
}
