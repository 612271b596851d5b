package turtlelab.labctl.discovery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entries of one new cluster. Guarded by the {@link DiscoveryTokenStore} it belongs to. */
final class DiscoveryToken {
    private static final int MAX_EVENTS = 1_000;

    final int size;
    final long createdIndex;
    final long createdNanos;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Deque<Event> events = new ArrayDeque<>();

    DiscoveryToken(int size, long createdIndex, long createdNanos) {
        this.size = size;
        this.createdIndex = createdIndex;
        this.createdNanos = createdNanos;
    }

    /**
     * An entry.
     *
     * @param createdNanos creation time, used to simulate stale listings
     */
    record Node(String id, String value, long created, long modified, long createdNanos) {}

    /** A change to an entry; {@code previous} is the entry before the change. */
    record Event(String action, Node node, Optional<Node> previous) {
        long index() {
            return node.modified();
        }
    }

    Optional<Node> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** The entries created up to the given time, in creation order. */
    List<Node> nodes(long createdBefore) {
        return new ArrayList<>(nodes.values().stream()
                .filter(node -> node.createdNanos() <= createdBefore)
                .toList());
    }

    int count() {
        return nodes.size();
    }

    /** Writes an entry; an update keeps its position in the order. */
    Event put(String id, String value, long index, long nanos) {
        var previous = node(id);
        var node = new Node(
                id,
                value,
                previous.map(Node::created).orElse(index),
                index,
                previous.map(Node::createdNanos).orElse(nanos));
        nodes.put(id, node);
        return append(new Event(previous.isPresent() ? "set" : "create", node, previous));
    }

    Event delete(Node node, long index) {
        nodes.remove(node.id());
        var gone = new Node(node.id(), "", node.created(), index, node.createdNanos());
        return append(new Event("delete", gone, Optional.of(node)));
    }

    /** The first event at or after the index. */
    Optional<Event> event(long fromIndex) {
        return events.stream().filter(event -> event.index() >= fromIndex).findFirst();
    }

    private Event append(Event event) {
        events.add(event);
        if (events.size() > MAX_EVENTS) {
            events.remove();
        }
        return event;
    }
}
