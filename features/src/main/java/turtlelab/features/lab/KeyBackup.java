package turtlelab.features.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** The earlier values of the keys that a scenario writes in the user's lab. */
final class KeyBackup {
    private final ClusterRequests cluster;
    private final long revision;
    private final Map<String, JsonNode> saved = new LinkedHashMap<>();

    /** Creates a backup of the keys as they were at this revision. */
    KeyBackup(ClusterRequests cluster, long revision) {
        this.cluster = cluster;
        this.revision = revision;
    }

    /** Reads without a quorum, since a scenario may write while there is none. */
    void save(String key) {
        saved.computeIfAbsent(
                ClusterRequests.base64(key),
                it ->
                        cluster.call(
                                        "/v3/kv/range",
                                        Map.of(
                                                "key",
                                                it,
                                                "revision",
                                                revision,
                                                "serializable",
                                                true))
                                .at("/kvs/0"));
    }

    /** Puts the values back, and deletes the keys that are new. Safe to repeat. */
    void restore() {
        saved.forEach(
                (key, before) -> {
                    var lease = before.path("lease").asText("0");
                    if (before.isMissingNode() || hasExpired(lease)) {
                        cluster.call("/v3/kv/deleterange", Map.of("key", key));
                    } else {
                        var value = before.path("value").asText();
                        cluster.call(
                                "/v3/kv/put", Map.of("key", key, "value", value, "lease", lease));
                    }
                });
        saved.clear();
    }

    private boolean hasExpired(String lease) {
        return !lease.equals("0")
                && cluster.call("/v3/lease/timetolive", Map.of("ID", lease)).path("TTL").asLong()
                        < 0;
    }
}
