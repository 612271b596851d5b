package turtlelab.node.state.v2;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A result of the v2 tree: one of etcd's events or errors. */
public sealed interface V2Result {
    /** The tree's index at the time of the result. */
    long index();

    /**
     * What happened to a key, or what was read.
     *
     * @param previous the node before the change; null when there was none
     * @param refresh a change of the expiration only, which wakes no watcher
     */
    record Event(V2Action action, Node node, @Nullable Node previous, boolean refresh, long index) implements V2Result {
        /** Whether a key was created, for which etcd returns 201. */
        public boolean created() {
            return action == V2Action.CREATE || (action == V2Action.SET && previous == null);
        }
    }

    /** One event per key that was due, in the order of their expirations. */
    record Expired(List<Event> events, long index) implements V2Result {}

    /** An etcd v2 error; nothing changed. A long cause stays in parts, since many errors may quote one large value. */
    record Error(V2Code code, List<String> causeParts, long index) implements V2Result {
        private static final int MAX_JOINED_CHARS = 1024;

        public Error {
            boolean isShort = causeParts.stream().mapToInt(String::length).sum() <= MAX_JOINED_CHARS;
            causeParts = isShort ? List.of(String.join("", causeParts)) : List.copyOf(causeParts);
        }

        public Error(V2Code code, String cause, long index) {
            this(code, List.of(cause), index);
        }
    }

    /**
     * A file or a directory in a response.
     *
     * @param key the whole path; empty for the root
     * @param value null when deleted or a directory
     * @param expiresAtMillis 0 for never
     * @param nodes null when not listed
     */
    record Node(
            String key,
            @Nullable String value,
            boolean dir,
            long expiresAtMillis,
            @Nullable List<Node> nodes,
            long modifiedIndex,
            long createdIndex) {}
}
