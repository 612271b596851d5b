package turtlelab.common.client;

import java.util.HashMap;
import java.util.Map;

/**
 * A read of one key, or of all keys with a prefix.
 *
 * @param revision 0 for the latest
 * @param limit 0 for none
 */
public record RangeQuery(
        String key, boolean isPrefix, long revision, long limit, boolean isSerializable, boolean isCountOnly) {

    /** A linearizable read of one key. */
    public static RangeQuery of(String key) {
        return new RangeQuery(key, false, 0, 0, false, false);
    }

    /** A linearizable read of a prefix; the empty one selects all keys. */
    public static RangeQuery ofPrefix(String prefix) {
        return new RangeQuery(prefix, true, 0, 0, false, false);
    }

    public RangeQuery at(long other) {
        return new RangeQuery(key, isPrefix, other, limit, isSerializable, isCountOnly);
    }

    public RangeQuery withLimit(long other) {
        return new RangeQuery(key, isPrefix, revision, other, isSerializable, isCountOnly);
    }

    /** The same read of whatever the member has applied, which needs no quorum. */
    public RangeQuery serializable() {
        return new RangeQuery(key, isPrefix, revision, limit, true, isCountOnly);
    }

    public RangeQuery countOnly() {
        return new RangeQuery(key, isPrefix, revision, limit, isSerializable, true);
    }

    Map<String, ?> json() {
        var json = new HashMap<String, Object>(
                isPrefix ? GatewayJson.prefixRange(key) : Map.of("key", GatewayJson.encode(key)));
        json.put("revision", revision);
        json.put("limit", limit);
        json.put("serializable", isSerializable);
        json.put("count_only", isCountOnly);
        return json;
    }
}
