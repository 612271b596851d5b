package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one look at a lab showed.
 *
 * @param leader who leads in the highest term; empty when nobody does
 * @param members as the leader has them, else the first node that tells
 * @param clusters how many cluster IDs the nodes have
 * @param faults those in force, in the words of {@code labctl fault list}
 * @param keys those that the lesson asks about and that are there
 * @param writeMillis how long a write took; {@link #NO_WRITE} where none was tried, or it failed
 */
public record Scene(
        List<Node> nodes,
        String leader,
        List<Member> members,
        int clusters,
        List<String> faults,
        Map<String, String> keys,
        long writeMillis) {
    public static final long NO_WRITE = -1;

    /** Where no lab is raised. */
    public static final Scene NOTHING =
            new Scene(List.of(), "", List.of(), 0, List.of(), Map.of(), NO_WRITE);

    /** How a node is. */
    public enum State {
        STOPPED,
        PAUSED,
        /** It runs, and follows no leader. */
        LOST,
        /** It follows a leader, and lacks some of what that has committed. */
        BEHIND,
        CURRENT
    }

    /** A node of the lab, with its URLs; its term is 0 when it does not tell. */
    public record Node(String name, String client, String peer, State state, long term) {
        public boolean runs() {
            return state != State.STOPPED && state != State.PAUSED;
        }

        public boolean isHealthy() {
            return state == State.BEHIND || state == State.CURRENT;
        }
    }

    /** A member of the cluster; one that never ran has the name of its node. */
    public record Member(String id, String name, boolean learner) {}

    public Optional<Node> node(String name) {
        return nodes.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    public Optional<Member> member(String name) {
        return members.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    /** The names of the nodes that lack something which the leader has, or may. */
    public List<String> behind() {
        return nodes.stream().filter(it -> it.state() != State.CURRENT).map(Node::name).toList();
    }

    /** The same without what differs each time. */
    public Scene unmeasured() {
        return new Scene(nodes, leader, members, clusters, faults, keys, NO_WRITE);
    }
}
