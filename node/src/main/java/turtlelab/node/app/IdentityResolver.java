package turtlelab.node.app;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.ExitMarker;
import turtlelab.common.client.ClientCredentials;
import turtlelab.node.discovery.Bootstrap;
import turtlelab.node.discovery.BootstrapDecision;
import turtlelab.node.discovery.BootstrapFlags;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.DiscoveryMethod;
import turtlelab.node.discovery.ElasticDiscovery;
import turtlelab.node.discovery.InitialMembers;
import turtlelab.node.discovery.NodeIdentity;
import turtlelab.node.discovery.RemoteCluster;
import turtlelab.node.discovery.ServiceDiscovery;
import turtlelab.node.discovery.SrvDiscovery;
import turtlelab.node.discovery.UrlComparison;

/** A resolver that determines this node's identity, without changing the data directory. */
final class IdentityResolver {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityResolver.class);

    private IdentityResolver() {}

    static NodeIdentity identify(NodeConfig config, DataDir data, RemoteCluster remote, ClientCredentials credentials)
            throws IOException, NodeStartException, InterruptedException {
        var bootstrap = new Bootstrap(remote, new UrlComparison(IdentityResolver::address));
        var stored = data.identity();
        if (stored.isEmpty() && !config.behaviour().forceNewCluster() && hasLog(config)) {
            throw new NodeStartException(("%s " + ExitMarker.MISSING_IDENTITY + ": it is a backup."
                            + " Start it once with --force-new-cluster, as a cluster of its own,"
                            + " or name an empty --data-dir")
                    .formatted(data.path()));
        }
        var flags = resolveFlags(config, stored, credentials);
        return switch (bootstrap.decide(flags, stored)) {
            case BootstrapDecision.Restart(var identity) -> {
                logIgnoredDiscovery(config);
                LOG.warn("the server is already initialized as member before, starting as etcd member..."
                        + " (--initial-cluster, its state and token, and --initial-advertise-peer-urls are ignored)");
                yield identity;
            }
            case BootstrapDecision.NewCluster(var identity) -> logged(identity, "bootstrapping");
            case BootstrapDecision.Join(var identity) -> logged(identity, "joining");
            case BootstrapDecision.Refused(var reason) -> throw new NodeStartException(reason);
        };
    }

    private static boolean hasLog(NodeConfig config) throws IOException {
        var wal = config.directories().wal();
        if (!Files.isDirectory(wal)) {
            return false;
        }
        try (var segments = Files.newDirectoryStream(wal, "*.wal")) {
            return segments.iterator().hasNext();
        }
    }

    /** The bootstrap flags, completed with the results of discovery. */
    private static BootstrapFlags resolveFlags(
            NodeConfig config, Optional<NodeIdentity> stored, ClientCredentials credentials)
            throws NodeStartException, InterruptedException {
        return switch (config.discovery()) {
            case DiscoveryMethod.Elastic elastic -> joinElastic(elastic, config, stored, credentials);
            case DiscoveryMethod.StaticList _ -> config.bootstrap();
            case DiscoveryMethod.Dynamic method -> stored.isPresent() ? config.bootstrap() : discover(method, config);
        };
    }

    private static BootstrapFlags joinElastic(
            DiscoveryMethod.Elastic elastic,
            NodeConfig config,
            Optional<NodeIdentity> stored,
            ClientCredentials credentials)
            throws NodeStartException, InterruptedException {
        return switch (new ElasticDiscovery(elastic, credentials).find(config.bootstrap(), stored)) {
            case ElasticDiscovery.Result.Start(var flags) -> flags;
            case ElasticDiscovery.Result.NewCluster _ ->
                stored.isPresent() ? config.bootstrap() : discover(elastic.source(), config);
            case ElasticDiscovery.Result.Refused(var reason) -> throw new NodeStartException(reason);
        };
    }

    private static BootstrapFlags discover(DiscoveryMethod.Dynamic method, NodeConfig config)
            throws NodeStartException, InterruptedException {
        var flags = config.bootstrap();
        var members = switch (method) {
            case DiscoveryMethod.ServiceUrl(var url) ->
                flags.existing()
                        ? new InitialMembers.Known(flags)
                        : ServiceDiscovery.at(url, config.directories().data()).find(flags);
            case DiscoveryMethod.V3Keys keys ->
                flags.existing()
                        ? new InitialMembers.Known(flags)
                        : ServiceDiscovery.in(keys, config.directories().data()).find(flags);
            case DiscoveryMethod.DnsSrv dnsSrv -> SrvDiscovery.of(dnsSrv).find(flags);
            case DiscoveryMethod.Seeds _ -> new InitialMembers.Refused("no running cluster found at the seeds");
        };
        return switch (members) {
            case InitialMembers.Known(var known) -> known;
            case InitialMembers.Refused(var reason) -> throw new NodeStartException(reason);
        };
    }

    private static void logIgnoredDiscovery(NodeConfig config) {
        switch (config.discovery()) {
            case DiscoveryMethod.StaticList _, DiscoveryMethod.Seeds _, DiscoveryMethod.Elastic _ -> {}
            case DiscoveryMethod.ServiceUrl _, DiscoveryMethod.V3Keys _ ->
                LOG.warn(
                        "discovery token ignored since a cluster has already been initialized."
                                + " Valid log found at \"{}\"",
                        config.directories().wal());
            case DiscoveryMethod.DnsSrv(var query, var _) ->
                LOG.warn("SRV records of {} are ignored: this member has started before", query.domain());
        }
    }

    private static NodeIdentity logged(NodeIdentity identity, String how) {
        LOG.info("{} cluster {} as member {}", how, identity.cluster(), identity.member());

        return identity;
    }

    private static Optional<String> address(String host) {
        try {
            return Optional.of(InetAddress.getByName(host).getHostAddress());
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }
}
