package turtlelab.node.soak.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import turtlelab.api.KeyValue;

/**
 * The state of a key in either key space.
 *
 * @param value shortened by {@link #brief}
 * @param modified the revision or v2 index
 * @param version 0 for a v2 key
 */
public record SoakKeyState(String value, long created, long modified, long version, long lease) {
    private static final int MAX_LENGTH = 60;

    public static SoakKeyState of(KeyValue pair) {
        return new SoakKeyState(
                brief(pair.getValue().toStringUtf8()),
                pair.getCreateRevision(),
                pair.getModRevision(),
                pair.getVersion(),
                pair.getLease());
    }

    /** A v2 key. */
    public static SoakKeyState of(JsonNode node) {
        return new SoakKeyState(
                brief(node.path("value").asText()),
                node.path("createdIndex").asLong(),
                node.path("modifiedIndex").asLong(),
                0,
                0);
    }

    /** Shortens a long value to its first word, length and hash. */
    public static String brief(String value) {
        return value.length() <= MAX_LENGTH
                ? value
                : "%s... (%d characters, hash %x)".formatted(value.substring(0, 12), value.length(), value.hashCode());
    }

    @Override
    public String toString() {
        var text = new StringBuilder("\"" + value + "\"");
        if (version > 0) {
            text.append(", version ").append(version);
        }
        text.append(", created at ").append(created).append(", modified at ").append(modified);
        if (lease != 0) {
            text.append(", lease ").append(Long.toHexString(lease));
        }
        return text.toString();
    }
}
