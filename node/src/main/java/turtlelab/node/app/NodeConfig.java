package turtlelab.node.app;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import turtlelab.node.app.auto.AutoFlags;
import turtlelab.node.app.auto.HostConfig;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.app.join.DiscoveryFlags;
import turtlelab.node.app.maintenance.MaintenanceConfig;
import turtlelab.node.app.security.SecurityConfig;
import turtlelab.node.base.ServerInfo;
import turtlelab.node.base.UrlSet;
import turtlelab.node.discovery.BootstrapFlags;
import turtlelab.node.discovery.DiscoveryMethod;
import turtlelab.node.grpc.KeepalivePolicy;
import turtlelab.node.http.AccessRules;

/** A node's complete startup configuration, parsed and validated. */
public record NodeConfig(
        BootstrapFlags bootstrap,
        DiscoveryMethod discovery,
        Directories directories,
        Urls urls,
        Behaviour behaviour,
        SecurityConfig security,
        Optional<HostConfig> host) {

    private static final Duration MIN_PROGRESS_INTERVAL = Duration.ofMillis(100);
    private static final long DEFAULT_SNAPSHOT_COUNT = 100_000;

    /** The data and WAL directories, and whether writes to them are synced. */
    public record Directories(Path data, Path wal, boolean synced) {}

    /**
     * The listen and advertised client URLs; advertised peer URLs are in {@link BootstrapFlags}.
     */
    public record Urls(
            UrlSet listenPeer, UrlSet listenClient, UrlSet advertiseClient, UrlSet listenMetrics, UrlSet listenHttp) {}

    /** How the node behaves once it runs. */
    public record Behaviour(
            Timing timing,
            Limits limits,
            MaintenanceConfig maintenance,
            AccessRules access,
            ServerInfo info,
            boolean enableV2,
            boolean strictReconfigCheck,
            boolean forceNewCluster) {}

    /**
     * The timing of consensus.
     *
     * @param snapshotCount log entries kept for slow followers; one that needs older entries gets a
     *     snapshot
     * @param progressInterval the interval between progress notifications to idle watches
     * @param slowApply a request that takes longer is logged
     */
    public record Timing(
            Duration heartbeat, Duration election, long snapshotCount, Duration progressInterval, Duration slowApply) {}

    /** The limits on request size, streams per connection, learners, and client ping rate. */
    public record Limits(int maxTxnOps, int maxRequestBytes, int maxStreams, int maxLearners, KeepalivePolicy pings) {}

    public String name() {
        return bootstrap.name();
    }

    /**
     * Builds the configuration from the settings.
     *
     * @throws ConfigException when etcd would reject it, with etcd's message
     */
    public static NodeConfig of(FlagSettings given) throws ConfigException {
        try {
            return read(given);
        } catch (ConfigException e) {
            throw given.withLocations(e);
        }
    }

    private static NodeConfig read(FlagSettings given) throws ConfigException {
        var host = AutoFlags.read(given);
        var settings = host.isPresent() ? AutoFlags.toEtcdSettings(given, host.get()) : given;
        ConfigValidator.check(settings, directories(settings).data());
        var name = settings.text("name");
        var discovery = DiscoveryFlags.read(settings);
        var list = new BootstrapFlags.InitialList(initialCluster(settings, discovery), token(settings));
        var existing = settings.text("initial-cluster-state").equals("existing");
        return new NodeConfig(
                new BootstrapFlags(name, settings.urls("initial-advertise-peer-urls"), list, existing),
                discovery,
                directories(settings),
                new Urls(
                        settings.urls("listen-peer-urls"),
                        settings.urls("listen-client-urls"),
                        settings.urls("advertise-client-urls"),
                        settings.urls("listen-metrics-urls"),
                        settings.urls("listen-client-http-urls")),
                behaviour(settings),
                SecurityConfig.of(settings, directories(settings).data()),
                host);
    }

    /** A copy with the bootstrap flags that an auto-cluster host has chosen. */
    public NodeConfig with(BootstrapFlags other) {
        return new NodeConfig(other, discovery, directories, urls, behaviour, security, host);
    }

    /** With a discovery service, its URL serves as the cluster token. */
    private static String token(FlagSettings settings) {
        var service = settings.text("discovery").replaceAll("/+$", "");
        return service.isEmpty() ? settings.text("initial-cluster-token") : service;
    }

    /**
     * As in etcd, a named node without {@code --initial-cluster} is the only initial member. A node
     * that uses discovery also starts with a list of just itself.
     */
    private static String initialCluster(FlagSettings settings, DiscoveryMethod discovery) {
        var name = settings.text("name");
        boolean discovers = !(discovery instanceof DiscoveryMethod.StaticList);
        if (!discovers && (settings.isGiven("initial-cluster") || name.equals("default"))) {
            return settings.text("initial-cluster");
        }
        var urls = settings.urls("initial-advertise-peer-urls").texts();
        return String.join(",", urls.stream().map(url -> name + "=" + url).toList());
    }

    private static Directories directories(FlagSettings settings) {
        var data = settings.isGiven("data-dir")
                ? Path.of(settings.text("data-dir"))
                : Path.of(settings.text("name") + ".etcd");
        var wal = settings.text("wal-dir").isEmpty()
                ? data.resolve("member").resolve("wal")
                : Path.of(settings.text("wal-dir"));
        return new Directories(data, wal, !settings.bool("unsafe-no-fsync"));
    }

    private static Behaviour behaviour(FlagSettings settings) throws ConfigException {
        var maintenance = MaintenanceConfig.of(settings);
        return new Behaviour(
                new Timing(
                        settings.millis("heartbeat-interval"),
                        settings.millis("election-timeout"),
                        snapshotCount(settings),
                        progressInterval(settings),
                        settings.duration("warning-apply-duration")),
                new Limits(
                        clamp(settings.number("max-txn-ops")),
                        clamp(settings.number("max-request-bytes")),
                        clamp(settings.number("max-concurrent-streams")),
                        clamp(settings.number("max-learners")),
                        new KeepalivePolicy(
                                settings.duration("grpc-keepalive-min-time"),
                                settings.duration("grpc-keepalive-interval"),
                                settings.duration("grpc-keepalive-timeout"))),
                maintenance,
                AccessRules.of(settings.text("cors"), settings.text("host-whitelist"))
                        .withGateway(settings.bool("enable-grpc-gateway")),
                new ServerInfo(
                        settings.text("reported-version"),
                        maintenance.quotaBytes(),
                        settings.text("metrics").equals("extensive")),
                settings.bool("enable-v2") && settings.text("v2-deprecation").equals("not-yet"),
                settings.bool("strict-reconfig-check"),
                settings.bool("force-new-cluster"));
    }

    /** As in etcd, 0 stands for the default. */
    private static long snapshotCount(FlagSettings settings) {
        long given = settings.number("snapshot-count");
        return given == 0 ? DEFAULT_SNAPSHOT_COUNT : given;
    }

    /** As in etcd: never more often than every 100 ms, and nothing below zero. */
    private static Duration progressInterval(FlagSettings settings) {
        var requested = settings.duration("watch-progress-notify-interval");
        return requested.compareTo(MIN_PROGRESS_INTERVAL) < 0 ? MIN_PROGRESS_INTERVAL : requested;
    }

    private static int clamp(long number) {
        return (int) Math.min(number, Integer.MAX_VALUE);
    }
}
