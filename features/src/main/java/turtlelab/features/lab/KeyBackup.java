package turtlelab.features.lab;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;

/** The earlier values of the keys that a scenario writes in the user's lab. */
final class KeyBackup {
    private final ClusterRequests cluster;
    private final long revision;
    private final Map<String, Optional<RemoteKeySpace.Item>> saved = new LinkedHashMap<>();

    /** Creates a backup of the keys as they were at this revision. */
    KeyBackup(ClusterRequests cluster, long revision) {
        this.cluster = cluster;
        this.revision = revision;
    }

    /** Reads without a quorum, since a scenario may write while there is none. */
    void save(String key) {
        var query = RangeQuery.of(key).at(revision).serializable();
        saved.computeIfAbsent(
                key, _ -> cluster.call(it -> it.keys().read(query)).first());
    }

    /** Puts the values back, and deletes the keys that are new. Safe to repeat. */
    void restore() {
        saved.forEach((key, before) -> {
            if (before.isEmpty() || hasExpired(before.get().lease())) {
                cluster.update(it -> it.keys().delete(key));
            } else {
                cluster.update(it -> it.keys().put(before.get()));
            }
        });
        saved.clear();
    }

    private boolean hasExpired(long lease) {
        return lease != 0 && cluster.call(it -> it.keys().timeToLive(lease)) < 0;
    }
}
