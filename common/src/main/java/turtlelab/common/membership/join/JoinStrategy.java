package turtlelab.common.membership.join;

import java.util.Locale;
import java.util.Optional;

/** The membership changes that a joining node may make. */
public enum JoinStrategy {
    /** None: its member entry was added beforehand. */
    PREPARE,
    /** Add itself if the cluster is not full. */
    ADD,
    /** Replace its own stale entry, or one dead member if the cluster is full. */
    REPLACE,
    /** Remove every dead member, then add itself. */
    PRUNE;

    /** Reads a name; elastic-etcd's own documents spell the first one in three ways. */
    public static Optional<JoinStrategy> parse(String text) {
        return switch (text) {
            case "prepare", "prepared", "dumb" -> Optional.of(PREPARE);
            case "add" -> Optional.of(ADD);
            case "replace" -> Optional.of(REPLACE);
            case "prune" -> Optional.of(PRUNE);
            default -> Optional.empty();
        };
    }

    /** elastic-etcd's error for an unknown name, followed by the valid names. */
    public static String invalid(String text) {
        return "invalid join strategy \"%s\": use prepare, add, replace or prune".formatted(text);
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
