package turtlelab.labctl.lab;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.regex.Pattern;
import turtlelab.common.base.UrlAuthority;
import turtlelab.drivers.api.NodeLocation;
import turtlelab.drivers.exec.NodePath;

/** The addresses at which a node listens and the directories of its data, as its settings name them. */
public record NodePlacement(UrlAuthority client, UrlAuthority peer, NodePath data, NodePath wal) {
    private static final Pattern URL = Pattern.compile("https?://([\\w.-]+|\\[::]):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;

    /** The placement of a node whose settings nobody has edited. */
    public static NodePlacement planned(NodeLocation location, Ports ports) {
        return new NodePlacement(
                new UrlAuthority(location.address(), ports.client()),
                new UrlAuthority(location.address(), ports.peer()),
                location.data(),
                defaultWal(location.data()));
    }

    /** The directory of the WAL if {@code wal-dir} is not set. */
    public static NodePath defaultWal(NodePath data) {
        return data.resolve("member/wal");
    }

    /** This placement as the settings change it. Relative paths begin in the node's working directory. */
    NodePlacement with(NodeConf conf, NodePath workingDirectory) {
        var directory = resolve(
                conf.get(NodeConf.DATA_DIR).orElse(conf.get("ETCD_NAME").orElse("default") + ".etcd"),
                workingDirectory);
        return new NodePlacement(
                choose(conf.get(NodeConf.LISTEN_CLIENT_URLS).orElse("http://localhost:2379"), client),
                choose(conf.get(NodeConf.LISTEN_PEER_URLS).orElse("http://localhost:2380"), peer),
                directory,
                conf.get(NodeConf.WAL_DIR)
                        .map(it -> resolve(it, workingDirectory))
                        .orElse(defaultWal(directory)));
    }

    static NodePath resolve(String path, NodePath workingDirectory) {
        var trimmed = path.replaceFirst("(?<=.)/+$", "");
        return path.startsWith("/") ? new NodePath(trimmed) : workingDirectory.resolve(trimmed);
    }

    /** The planned address if the node still listens there, and otherwise the first that this host can reach. */
    private static UrlAuthority choose(String urls, UrlAuthority planned) {
        var reachable = new ArrayList<UrlAuthority>();
        for (var url : urls.split(",", -1)) {
            var parts = URL.matcher(url.strip());
            if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
                continue;
            }
            var host = switch (parts.group(1)) {
                case "0.0.0.0", "[::]" -> planned.host();
                case "localhost" -> "127.0.0.1";
                default -> parts.group(1);
            };
            // Both engines bind only to IP addresses, and the loopback interface of a machine is not this host's.
            if (isIpv4(host) && (!host.startsWith("127.") || planned.host().startsWith("127."))) {
                reachable.add(new UrlAuthority(host, Integer.parseInt(parts.group(2))));
            }
        }
        return reachable.isEmpty() || reachable.contains(planned) ? planned : reachable.getFirst();
    }

    private static boolean isIpv4(String host) {
        try {
            return InetAddress.ofLiteral(host).getHostAddress().equals(host);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
