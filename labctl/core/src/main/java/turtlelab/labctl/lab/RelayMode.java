package turtlelab.labctl.lab;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import turtlelab.common.base.UrlAuthority;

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
        return select(ports.peer(), ports.client());
    }

    /** The addresses of a node that the relay takes over. */
    public List<UrlAuthority> of(NodePlacement node) {
        return select(node.peer(), node.client());
    }

    private <T> List<T> select(T peer, T client) {
        return switch (this) {
            case NONE -> List.of();
            case PEERS -> List.of(peer);
            case ALL -> List.of(peer, client);
        };
    }

    /** The address that the daemon listens on while the relay owns this one. */
    public static UrlAuthority backend(UrlAuthority address) {
        return new UrlAuthority(address.host(), backendPort(address.port()));
    }

    /** The settings that differ from the node's file. */
    Map<String, String> changes(NodeConf conf, NodePlacement node) {
        var changes = new HashMap<String, String>();
        for (var address : of(node)) {
            var name = address.equals(node.peer()) ? NodeConf.LISTEN_PEER_URLS : NodeConf.LISTEN_CLIENT_URLS;
            var urls = conf.settings().getOrDefault(name, "");
            var moved = urls.replaceAll(
                    Pattern.quote("//" + address.hostPort()) + "(?=,|$)",
                    "//" + backend(address).hostPort());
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
