package turtlelab.common.client;

import static turtlelab.common.client.GatewayJson.encode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A transaction under construction. Its operations run only if all its comparisons hold. */
public final class RemoteTxn {

    private final List<Map<String, ?>> comparisons = new ArrayList<>();
    private final List<Map<String, ?>> operations = new ArrayList<>();

    /**
     * A transaction's result.
     *
     * @param found how many of its reads found a key
     */
    public record Result(boolean succeeded, long revision, int found) {}

    public RemoteTxn ifValue(String key, String value) {
        return compare(key, "VALUE", "value", encode(value));
    }

    public RemoteTxn ifAbsent(String key) {
        return compare(key, "CREATE", "create_revision", "0");
    }

    /** Compares the key's mod revision, which is 0 if it is absent. */
    public RemoteTxn ifModifiedAt(String key, long revision) {
        return compare(key, "MOD", "mod_revision", String.valueOf(revision));
    }

    private RemoteTxn compare(String key, String target, String field, String value) {
        comparisons.add(Map.of("key", encode(key), "target", target, "result", "EQUAL", field, value));
        return this;
    }

    /** Writes a key under a lease, 0 for none. */
    public RemoteTxn put(String key, String value, long lease) {
        operations.add(Map.of("request_put", putJson(key, encode(value), lease)));
        return this;
    }

    public RemoteTxn delete(String key) {
        operations.add(Map.of("request_delete_range", Map.of("key", encode(key))));
        return this;
    }

    public RemoteTxn read(RangeQuery query) {
        operations.add(Map.of("request_range", query.json()));
        return this;
    }

    static Map<String, String> putJson(String key, String base64Value, long lease) {
        return Map.of("key", encode(key), "value", base64Value, "lease", String.valueOf(lease));
    }

    Map<String, ?> json() {
        return Map.of("compare", comparisons, "success", operations);
    }

    /** The operations in the branch that is never taken without comparisons. */
    Map<String, ?> unreachedJson() {
        return Map.of("failure", operations);
    }
}
