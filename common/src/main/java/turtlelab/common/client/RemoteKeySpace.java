package turtlelab.common.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** A client for a cluster's v3 keys and leases, through the JSON gateway. */
public record RemoteKeySpace(GatewayCluster cluster) {
    /**
     * A key with its current value.
     *
     * @param created its create revision
     * @param modified its mod revision
     */
    public record Item(String key, String value, long created, long modified) {}

    /** All keys with this prefix, ascending; linearizable. */
    public List<Item> under(String prefix) throws IOException, GatewayException {
        var end = prefix.getBytes(StandardCharsets.UTF_8);
        end[end.length - 1]++;
        return range(Map.of("key", encoded(prefix), "range_end", encoded(end)));
    }

    /** One key; linearizable. */
    public Optional<Item> get(String key) throws IOException, GatewayException {
        return range(Map.of("key", encoded(key))).stream().findFirst();
    }

    private List<Item> range(Map<String, String> body) throws IOException, GatewayException {
        var response = cluster.call("/v3/kv/range", body);
        return StreamSupport.stream(response.path("kvs").spliterator(), false)
                .map(RemoteKeySpace::item)
                .toList();
    }

    /** Writes a key under a lease, 0 for none. */
    public void put(String key, String value, long lease) throws IOException, GatewayException {
        cluster.call("/v3/kv/put", putBody(key, value, lease));
    }

    /** Creates a key if it is absent; true if this call or an earlier identical one created it. */
    public boolean create(String key, String value, long lease)
            throws IOException, GatewayException {
        var absent =
                Map.of(
                        "key", encoded(key),
                        "target", "CREATE",
                        "result", "EQUAL",
                        "create_revision", "0");
        var response =
                cluster.call(
                        "/v3/kv/txn",
                        Map.of(
                                "compare",
                                List.of(absent),
                                "success",
                                List.of(Map.of("request_put", putBody(key, value, lease)))));
        return response.path("succeeded").asBoolean()
                || get(key).filter(it -> it.value().equals(value)).isPresent();
    }

    /**
     * Writes a key if it is unchanged.
     *
     * @param modified the expected mod revision; 0 for an absent key
     * @return the revision of the write; empty if the key has changed
     */
    public Optional<Long> putIfAt(String key, long modified, String value)
            throws IOException, GatewayException {
        var put = Map.of("request_put", putBody(key, value, 0));
        var response = changeIfAt(key, modified, put);
        return response.path("succeeded").asBoolean()
                ? Optional.of(response.path("header").path("revision").asLong())
                : Optional.empty();
    }

    /** Deletes a key, unless it has changed. */
    public void deleteIfAt(String key, long modified) throws IOException, GatewayException {
        changeIfAt(key, modified, Map.of("request_delete_range", Map.of("key", encoded(key))));
    }

    private JsonNode changeIfAt(String key, long modified, Map<String, ?> change)
            throws IOException, GatewayException {
        var isAt =
                Map.of(
                        "key",
                        encoded(key),
                        "target",
                        "MOD",
                        "result",
                        "EQUAL",
                        "mod_revision",
                        "" + modified);
        return cluster.call(
                "/v3/kv/txn", Map.of("compare", List.of(isAt), "success", List.of(change)));
    }

    public void delete(String key) throws IOException, GatewayException {
        cluster.call("/v3/kv/deleterange", Map.of("key", encoded(key)));
    }

    /** Grants a lease and returns its ID. */
    public long grant(long seconds) throws IOException, GatewayException {
        var response = cluster.call("/v3/lease/grant", Map.of("TTL", "" + seconds));
        return response.path("ID").asLong();
    }

    /** Renews a lease; false if it has expired. */
    public boolean keepAlive(long lease) throws IOException, GatewayException {
        var response = cluster.call("/v3/lease/keepalive", Map.of("ID", "" + lease));
        return response.path("result").path("TTL").asLong() > 0;
    }

    /** Revokes a lease, which deletes its keys. */
    public void revoke(long lease) throws IOException, GatewayException {
        cluster.call("/v3/lease/revoke", Map.of("ID", "" + lease));
    }

    private static Map<String, String> putBody(String key, String value, long lease) {
        return Map.of("key", encoded(key), "value", encoded(value), "lease", "" + lease);
    }

    private static Item item(JsonNode json) {
        return new Item(
                decoded(json.path("key").asText()),
                decoded(json.path("value").asText()),
                json.path("create_revision").asLong(),
                json.path("mod_revision").asLong());
    }

    private static String encoded(String text) {
        return encoded(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }
}
