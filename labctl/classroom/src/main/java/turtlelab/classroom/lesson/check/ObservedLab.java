package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state of a lab at one poll.
 *
 * @param leader the leader of the highest term; empty if none
 * @param members from the leader, or else the first node that responds
 * @param clusters the number of separate clusters
 * @param faults active faults, as {@code labctl fault list} prints them
 * @param keys the existing keys that the lesson checks
 * @param writeMillis write latency; {@link #NO_WRITE} if no write was tried or it failed
 * @param facts further measurements, by {@link LabFact#key}
 */
public record ObservedLab(
        List<Node> nodes,
        String leader,
        List<Member> members,
        int clusters,
        List<String> faults,
        Map<String, String> keys,
        long writeMillis,
        Map<String, String> facts) {
    public static final long NO_WRITE = -1;
    private static final int MAX_VALUE = 1000;

    /** The state when no lab exists. */
    public static final ObservedLab NOTHING =
            new ObservedLab(List.of(), "", List.of(), 0, List.of(), Map.of(), NO_WRITE, Map.of());

    public ObservedLab {
        facts = Objects.requireNonNullElse(facts, Map.of()); // absent in older histories
    }

    /** The state of a node. */
    public enum State {
        STOPPED,
        PAUSED,
        /** Running without a leader. */
        LOST,
        /** Following a leader, but missing committed entries. */
        BEHIND,
        CURRENT
    }

    /** A node with its URLs; the term is 0 if unknown. */
    public record Node(String name, String client, String peer, State state, long term) {
        public boolean runs() {
            return state != State.STOPPED && state != State.PAUSED;
        }

        public boolean hasLeader() {
            return state == State.BEHIND || state == State.CURRENT;
        }
    }

    /** A member of the cluster; one that never ran has the name of its node. */
    public record Member(String id, String name, boolean learner) {}

    /** As much of a key's value as is kept in a history. */
    public static String shorten(String value) {
        return value.substring(0, Math.min(value.length(), MAX_VALUE));
    }

    /** Whether the node has a leader, and nothing else keeps it from serving, such as a full database. */
    public boolean isHealthy(Node node) {
        return node.hasLeader() && fact(LabFact.UNHEALTHY, node.name()).isEmpty();
    }

    public Optional<Node> node(String name) {
        return nodes.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    public Optional<Member> member(String name) {
        return members.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** Returns the nodes that are or may be behind the leader. */
    public List<String> behind() {
        return nodes.stream()
                .filter(it -> it.state() != State.CURRENT)
                .map(Node::name)
                .toList();
    }

    /** Returns a copy without the write latency, which differs at each poll. */
    public ObservedLab unmeasured() {
        return new ObservedLab(nodes, leader, members, clusters, faults, keys, NO_WRITE, facts);
    }

    public Optional<String> fact(LabFact fact, String... subjects) {
        return Optional.ofNullable(facts.get(fact.key(subjects)));
    }

    /** A numeric fact; 0 if it is unknown. */
    long number(LabFact fact, String subject) {
        return fact(fact, subject).map(Long::parseLong).orElse(0L);
    }

    /** The term that belongs to the node's Raft facts. Older histories have only that of an earlier probe. */
    long termOf(Node node) {
        return fact(LabFact.TERM, node.name()).map(Long::parseLong).orElse(node.term());
    }

    /** Returns a copy with these facts added. */
    public ObservedLab with(Map<String, String> more) {
        var all = new TreeMap<>(facts);
        all.putAll(more);
        return new ObservedLab(nodes, leader, members, clusters, faults, keys, writeMillis, all);
    }

    List<String> names(Predicate<Node> which) {
        return nodes.stream().filter(which).map(Node::name).toList();
    }
}
