package turtlelab.labctl.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A client that puts and gets text on one node through the v3 JSON gateway. A put that returns
 * {@link NodeResult.Failure} may still have been applied, or may be applied later.
 */
public final class KeyValueClient {

    private final NodeClient node;

    /** A client of this node, with its time limit. */
    public KeyValueClient(NodeClient node) {
        this.node = node;
    }

    /** The consistency level of a read. */
    public enum Consistency {
        /** Everything acknowledged before the read. */
        LINEARIZABLE,
        /** Whatever the node has applied, however stale. */
        SERIALIZABLE,
    }

    /** Puts a value, and returns the revision. */
    public NodeResult<Long> put(String key, String value) {
        return node.call(
                "/v3/kv/put",
                Map.of("key", encoded(key), "value", encoded(value)),
                response -> response.path("header").path("revision").asLong());
    }

    /** Gets a value; empty if the key does not exist. */
    public NodeResult<Optional<String>> get(String key, Consistency consistency) {
        return node.call(
                "/v3/kv/range",
                Map.of(
                        "key",
                        encoded(key),
                        "serializable",
                        consistency == Consistency.SERIALIZABLE),
                KeyValueClient::firstValue);
    }

    private static Optional<String> firstValue(JsonNode response) {
        var found = response.path("kvs").path(0);
        return found.isMissingNode()
                ? Optional.empty()
                : Optional.of(decoded(found.path("value").asText()));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
