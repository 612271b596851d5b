package turtlelab.node.app;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import turtlelab.node.app.auto.AutoFlags;
import turtlelab.node.app.auto.HostConfig;
import turtlelab.node.app.flags.ConfigFailure;
import turtlelab.node.app.flags.GoDuration;
import turtlelab.node.app.flags.Settings;
import turtlelab.node.app.join.FindingFlags;
import turtlelab.node.app.security.SecurityConfig;
import turtlelab.node.app.upkeep.UpkeepConfig;
import turtlelab.node.base.UrlSet;
import turtlelab.node.discovery.BootstrapFlags;
import turtlelab.node.discovery.Finding;
import turtlelab.node.grpc.PingRules;
import turtlelab.node.http.AccessRules;

/**
 * A node's complete startup configuration, parsed and validated.
 */
public record NodeConfig(
        BootstrapFlags bootstrap,
        Finding finding,
        Directories directories,
        Urls urls,
        Behaviour behaviour,
        SecurityConfig security,
        Optional<HostConfig> host) {

    private static final Duration SHORTEST_NOTICES = Duration.ofMillis(100);
    private static final long USUAL_SNAPSHOT_COUNT = 100_000;

    /**
 * The data and WAL directories, and whether writes to them are synced.
 */
    public record Directories(Path data, Path wal, boolean synced) {}

    /**
 * The listen and advertised client URLs; advertised peer URLs are in {@link BootstrapFlags}.
 */
    public record Urls(
            UrlSet listenPeer, UrlSet listenClient, UrlSet advertiseClient, UrlSet listenMetrics) {}

    /** How the node behaves once it runs. */
    public record Behaviour(
            Timing timing,
            Limits limits,
            UpkeepConfig upkeep,
            AccessRules access,
            boolean enableV2,
            boolean strictReconfigCheck,
            boolean forceNewCluster) {}

    /**
 * The timing of consensus.
 * @param snapshotCount log entries kept for slow followers; one that needs older entries gets a snapshot
 * @param progressNotices the interval between progress notifications to idle watches
 */
    public record Timing(
            Duration heartbeat, Duration election, long snapshotCount, Duration progressNotices) {}

    /**
 * The limits on request size, streams per connection, and client ping rate.
 */
    public record Limits(int maxTxnOps, int maxRequestBytes, int maxStreams, PingRules pings) {}

    public String name() {
        return bootstrap.name();
    }

    /**
 * Builds the configuration from the settings.
 * @throws ConfigFailure when etcd would reject it, with etcd's message
 */
    public static NodeConfig of(Settings given) throws ConfigFailure {
        try {
            return read(given);
        } catch (ConfigFailure e) {
            throw given.placed(e);
        }
    }

    private static NodeConfig read(Settings given) throws ConfigFailure {
        var host = AutoFlags.read(given);
        var settings = host.isPresent() ? AutoFlags.asEtcds(given, host.get()) : given;
        ConfigCheck.check(settings);
        var name = settings.text("name");
        var finding = FindingFlags.read(settings);
        var list =
                new BootstrapFlags.InitialList(initialCluster(settings, finding), token(settings));
        var existing = settings.text("initial-cluster-state").equals("existing");
        return new NodeConfig(
                new BootstrapFlags(
                        name, settings.urls("initial-advertise-peer-urls"), list, existing),
                finding,
                directories(settings),
                new Urls(
                        settings.urls("listen-peer-urls"),
                        settings.urls("listen-client-urls"),
                        settings.urls("advertise-client-urls"),
                        settings.urls("listen-metrics-urls")),
                behaviour(settings),
                SecurityConfig.of(settings, directories(settings).data()),
                host);
    }

    /**
 * A copy with the bootstrap flags that an auto-cluster host has chosen.
 */
    public NodeConfig with(BootstrapFlags other) {
        return new NodeConfig(other, finding, directories, urls, behaviour, security, host);
    }

    /**
 * With a discovery service, its URL serves as the cluster token.
 */
    private static String token(Settings settings) {
        var service = settings.text("discovery").replaceAll("/+$", "");
        return service.isEmpty() ? settings.text("initial-cluster-token") : service;
    }

    /**
 * As in etcd, a named node without {@code --initial-cluster} is the only initial member. A node that uses discovery also starts with a list of just itself.
 */
    private static String initialCluster(Settings settings, Finding finding) {
        var name = settings.text("name");
        boolean looks = !(finding instanceof Finding.Listed);
        if (!looks && (settings.isGiven("initial-cluster") || name.equals("default"))) {
            return settings.text("initial-cluster");
        }
        var urls = settings.urls("initial-advertise-peer-urls").texts();
        return String.join(",", urls.stream().map(url -> name + "=" + url).toList());
    }

    private static Directories directories(Settings settings) {
        var data =
                settings.isGiven("data-dir")
                        ? Path.of(settings.text("data-dir"))
                        : Path.of(settings.text("name") + ".etcd");
        var wal =
                settings.text("wal-dir").isEmpty()
                        ? data.resolve("member").resolve("wal")
                        : Path.of(settings.text("wal-dir"));
        return new Directories(data, wal, !settings.truth("unsafe-no-fsync"));
    }

    private static Behaviour behaviour(Settings settings) throws ConfigFailure {
        return new Behaviour(
                new Timing(
                        settings.millis("heartbeat-interval"),
                        settings.millis("election-timeout"),
                        snapshotCount(settings),
                        progressNotices(settings)),
                new Limits(
                        clamp(settings.number("max-txn-ops")),
                        clamp(settings.number("max-request-bytes")),
                        clamp(settings.number("max-concurrent-streams")),
                        new PingRules(
                                duration(settings, "grpc-keepalive-min-time"),
                                duration(settings, "grpc-keepalive-interval"),
                                duration(settings, "grpc-keepalive-timeout"))),
                UpkeepConfig.of(settings),
                AccessRules.of(settings.text("cors"), settings.text("host-whitelist"))
                        .withGateway(settings.truth("enable-grpc-gateway")),
                settings.truth("enable-v2"),
                settings.truth("strict-reconfig-check"),
                settings.truth("force-new-cluster"));
    }

    /** As in etcd, 0 stands for the default. */
    private static long snapshotCount(Settings settings) {
        long given = settings.number("snapshot-count");
        return given == 0 ? USUAL_SNAPSHOT_COUNT : given;
    }

    /** As in etcd: never more often than every 100 ms, and nothing below zero. */
    private static Duration progressNotices(Settings settings) {
        var asked = duration(settings, "experimental-watch-progress-notify-interval");
        return asked.compareTo(SHORTEST_NOTICES) < 0 ? SHORTEST_NOTICES : asked;
    }

    private static Duration duration(Settings settings, String flag) {
        return GoDuration.parse(settings.text(flag)).orElse(Duration.ZERO);
    }

    private static int clamp(long number) {
        return (int) Math.min(number, Integer.MAX_VALUE);
    }
}
