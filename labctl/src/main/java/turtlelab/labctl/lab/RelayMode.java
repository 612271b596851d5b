package turtlelab.labctl.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The ports of a node that the lab's relay proxies. The daemon then listens on a different port but
 * advertises the usual one, so membership and member IDs do not change.
 */
public enum RelayMode {
    NONE,
    PEERS,
    ALL;

    private static final int PORT_OFFSET = 20_000;
    private static final int MAX_PORT = 65_535;

    /** The port that the daemon listens on while the relay owns this one. */
    public static int backendPort(int port) {
        return port + PORT_OFFSET <= MAX_PORT ? port + PORT_OFFSET : port - PORT_OFFSET;
    }

    public List<Integer> of(Ports ports) {
        return switch (this) {
            case NONE -> List.of();
            case PEERS -> List.of(ports.peer());
            case ALL -> List.of(ports.peer(), ports.client());
        };
    }

    /** The settings that differ from the node's file. */
    Map<String, String> changes(NodeConf conf, String address, Ports ports) {
        var changes = new HashMap<String, String>();
        for (int port : of(ports)) {
            var name = port == ports.peer() ? "ETCD_LISTEN_PEER_URLS" : "ETCD_LISTEN_CLIENT_URLS";
            var urls = conf.settings().getOrDefault(name, "");
            var moved = urls.replaceAll(
                    Pattern.quote("//" + address + ":" + port) + "(?=,|$)", "//" + address + ":" + backendPort(port));
            if (!moved.equals(urls)) {
                changes.put(name, moved);
            }
        }
        return changes;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
