package turtlelab.node.app.join;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The mapping of elastic-etcd's variables to ours; if both are set, ours wins. */
public final class ElasticEnvironment {
    private static final String PREFIX = "ELASTIC_ETCD_";
    private static final List<String> NAMES = List.of(
            "DISCOVERY",
            "JOIN_STRATEGY",
            "CLIENT_PORT",
            "CLUSTER_SIZE",
            "DATA_DIR",
            "NAME",
            "INITIAL_ADVERTISE_PEER_URLS");

    private ElasticEnvironment() {}

    /** The environment with those variables under etcd's names. */
    public static Map<String, String> translate(Map<String, String> environment) {
        var all = new HashMap<>(environment);
        for (var name : NAMES) {
            var value = environment.getOrDefault(PREFIX + name, "");
            if (!value.isEmpty()) {
                all.putIfAbsent("ETCD_" + name, value);
            }
        }
        return all;
    }
}
