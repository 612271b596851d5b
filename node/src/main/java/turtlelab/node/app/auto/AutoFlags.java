package turtlelab.node.app.auto;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.IdealSize;
import turtlelab.common.membership.auto.MemberChooser;
import turtlelab.common.membership.auto.ReconcilePolicy;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.UrlSet;

/** A parser for mgmt's flags, which it translates to etcd's for the server that a host may run. */
public final class AutoFlags {
    private static final String DEFAULT_CLIENT_URL = "http://127.0.0.1:2379";
    private static final String DEFAULT_PEER_URL = "http://127.0.0.1:2380";
    private static final Duration MIN_LEASE_TTL = Duration.ofSeconds(2);

    private AutoFlags() {}

    /**
     * Parses the flags; empty if this is not a host of an automatic cluster.
     *
     * @throws ConfigException when they are invalid
     */
    public static Optional<HostConfig> read(FlagSettings settings) throws ConfigException {
        return isEnabled(settings) ? Optional.of(host(settings)) : Optional.empty();
    }

    private static boolean isEnabled(FlagSettings settings) {
        return settings.bool("auto")
                || (settings.isGiven("seeds") && !settings.isGiven("join-strategy"))
                || Stream.of(
                                "hostname",
                                "client-urls",
                                "server-urls",
                                "peer-urls",
                                "no-server",
                                "ideal-cluster-size",
                                "chooser")
                        .anyMatch(settings::isGiven);
    }

    private static HostConfig host(FlagSettings settings) throws ConfigException {
        if (!settings.bool("enable-grpc-gateway")) {
            throw ConfigException.refused(
                    "hosts of an automatic cluster need the gateway: leave out --enable-grpc-gateway=false");
        }
        for (var flag : List.of(
                "initial-cluster", "discovery", "discovery-srv", "discovery-endpoints", "join-strategy", "wal-dir")) {
            if (settings.isGiven(flag)) {
                throw ConfigException.refused(
                        "--%s cannot be combined with automatic clustering: choose one".formatted(flag));
            }
        }
        var name = name(settings);
        var seeds = urls(settings, "seeds");
        var addresses = addresses(settings);
        var size = settings.text("ideal-cluster-size");
        var error = IdealSize.validationError(size);
        if (error.isPresent()) {
            throw ConfigException.refused("--ideal-cluster-size: " + error.get());
        }
        var server = !settings.bool("no-server");
        if (!server && seeds.isEmpty()) {
            throw ConfigException.refused("--no-server needs --seeds: the cluster to connect to");
        }
        var directory = settings.isGiven("data-dir") ? settings.text("data-dir") : name + ".etcd";
        return new HostConfig(
                name,
                Path.of(directory),
                addresses,
                seeds,
                Integer.parseInt(size.strip()),
                server,
                settings.text("zone"),
                lease(settings),
                policy(settings));
    }

    private static String name(FlagSettings settings) throws ConfigException {
        var name = Stream.of("hostname", "name")
                .filter(settings::isGiven)
                .map(settings::text)
                .findFirst()
                .orElseGet(AutoFlags::localHostname);
        if (name.equals(AutoClusterKeys.RESERVED_NAME) || !name.matches("[A-Za-z0-9._-]{1,253}")) {
            throw ConfigException.refused("--hostname \"%s\" cannot be used: letters, digits, dots and dashes, not %s"
                    .formatted(name, AutoClusterKeys.RESERVED_NAME));
        }
        return name;
    }

    private static String localHostname() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException _) {
            return "localhost";
        }
    }

    /** Without server URLs a host that has client URLs serves on the next port, as mgmt's do. */
    private static HostConfig.Addresses addresses(FlagSettings settings) throws ConfigException {
        var client = urls(settings, "client-urls");
        var peer = new ArrayList<>(urls(settings, "server-urls"));
        peer.addAll(urls(settings, "peer-urls"));
        if (client.isEmpty()) {
            client = List.of(DEFAULT_CLIENT_URL);
        }
        if (peer.isEmpty()) {
            peer.add(client.equals(List.of(DEFAULT_CLIENT_URL)) ? DEFAULT_PEER_URL : nextPort(client.getFirst()));
        }
        if (!Collections.disjoint(client, peer)) {
            throw ConfigException.refused("--client-urls and --server-urls both have %s: give each a port of its own"
                    .formatted(
                            peer.stream().filter(client::contains).findFirst().get()));
        }
        return new HostConfig.Addresses(client, peer);
    }

    private static String nextPort(String url) {
        var parsed = UrlSet.of(List.of(url)).first();
        return "%s://%s:%d".formatted(parsed.scheme(), parsed.host(), parsed.port() + 1);
    }

    /** mgmt's users write addresses with and without a scheme. */
    private static List<String> urls(FlagSettings settings, String flag) throws ConfigException {
        var urls = new ArrayList<String>();
        for (var part : AutoClusterState.urls(settings.text(flag))) {
            urls.add(part.contains("://") ? part : "http://" + part);
        }
        try {
            return urls.isEmpty() ? urls : UrlSet.of(urls).texts();
        } catch (IllegalArgumentException e) {
            throw ConfigException.refused("--%s: %s; use http://HOST:PORT".formatted(flag, e.getMessage()));
        }
    }

    private static Duration lease(FlagSettings settings) throws ConfigException {
        var lease = settings.duration("auto-lease");
        if (lease.compareTo(MIN_LEASE_TTL) < 0) {
            throw ConfigException.refused("--auto-lease: use 2s or more");
        }
        return lease;
    }

    private static ReconcilePolicy policy(FlagSettings settings) throws ConfigException {
        var chooser = settings.text("chooser");
        var election = settings.millis("election-timeout");
        var minSize = settings.number("min-size");
        if (minSize < 1 || minSize > IdealSize.MAX_SIZE) {
            throw ConfigException.refused("--min-size: use 1 to " + IdealSize.MAX_SIZE);
        }
        var dead = settings.isGiven("dead-after") ? settings.duration("dead-after") : settings.duration("auto-lease");
        return new ReconcilePolicy(
                MemberChooser.parse(chooser)
                        .orElseThrow(() -> ConfigException.refused(
                                "--chooser %s: use one of %s".formatted(chooser, MemberChooser.labels()))),
                (int) minSize,
                election.multipliedBy(2),
                settings.duration("auto-settle"),
                settings.duration("auto-start"),
                dead);
    }

    /** The server's settings, as etcd flags. */
    public static FlagSettings toEtcdSettings(FlagSettings settings, HostConfig host) {
        var client = String.join(",", host.addresses().client());
        var peer = String.join(",", host.addresses().peer());
        Map<String, String> flags = new HashMap<>();
        flags.put("name", host.name());
        flags.put("data-dir", host.directory().toString());
        flags.put("listen-client-urls", client);
        flags.put("advertise-client-urls", client);
        flags.put("listen-peer-urls", peer);
        flags.put("initial-advertise-peer-urls", peer);
        flags.put("seeds", "");
        return settings.with(flags);
    }
}
