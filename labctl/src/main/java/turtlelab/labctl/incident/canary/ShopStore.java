package turtlelab.labctl.incident.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;

/** A client for the shop's keys on one node. */
public record ShopStore(NodeClient node) {
    /** The key that the shop reads once and then watches. */
    public static final String PRICE = "shop/price";

    /** Any write to it restarts the shop. */
    public static final String RESTART = "shop/restart";

    /** The v2 directory of the shop's sessions. */
    public static final String SESSIONS = "/sessions";

    /** A value (empty if absent), its mod revision, and the store's revision. */
    public record ReadResult(String value, long modRevision, long revision) {}

    /**
     * Whether the write was acknowledged. It is a transaction, so that every Put in a node's
     * metrics is the learner's.
     */
    public boolean put(String key, String value) {
        var put = Map.of("request_put", Map.of("key", encoded(key), "value", encoded(value)));
        return node.call("/v3/kv/txn", Map.of("success", List.of(put)), _ -> true)
                .toOptional()
                .isPresent();
    }

    public Optional<ReadResult> read(String key) {
        return node.call("/v3/kv/range", Map.of("key", encoded(key)), ShopStore::readResult)
                .toOptional();
    }

    private static ReadResult readResult(JsonNode response) {
        var found = response.path("kvs").path(0);
        return new ReadResult(
                decoded(found.path("value")),
                found.path("mod_revision").asLong(),
                response.path("header").path("revision").asLong());
    }

    /** Which of these orders the node lacks, by a linearizable read. */
    public Optional<List<ShopOrder>> missing(List<ShopOrder> orders) {
        var range =
                Map.of(
                        "key",
                        encoded(ShopOrder.PREFIX),
                        "range_end",
                        encoded(rangeEnd(ShopOrder.PREFIX)));
        return node.call("/v3/kv/range", range, ShopStore::values)
                .toOptional()
                .map(has -> orders.stream().filter(it -> !it.isIn(has)).toList());
    }

    private static Map<String, String> values(JsonNode response) {
        var values = new HashMap<String, String>();
        for (var pair : response.path("kvs")) {
            values.put(decoded(pair.path("key")), decoded(pair.path("value")));
        }
        return values;
    }

    /** The number of keys with this prefix, by a serializable read. */
    public Optional<Long> count(String prefix) {
        var range =
                Map.of(
                        "key",
                        encoded(prefix.isEmpty() ? "\0" : prefix),
                        "range_end",
                        encoded(prefix.isEmpty() ? "\0" : rangeEnd(prefix)),
                        "count_only",
                        true,
                        "serializable",
                        true);
        return node.call("/v3/kv/range", range, it -> it.path("count").asLong()).toOptional();
    }

    /** Whether the node reports this revision as compacted. */
    public boolean hasCompacted(long revision) {
        var range = Map.of("key", encoded(PRICE), "revision", revision);
        return node.call("/v3/kv/range", range, _ -> true) instanceof NodeResult.Failure<?>(var why)
                && why.contains("compacted");
    }

    private static String rangeEnd(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String decoded(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asText()), UTF_8);
    }
}
