package turtlelab.node.discovery;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.discovery.V2DiscoveryRegistry;
import turtlelab.common.discovery.V3DiscoveryRegistry;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.membership.join.JoinJournal;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.common.membership.join.Joiner;
import turtlelab.common.membership.join.MemberSource;
import turtlelab.common.membership.join.MemberSources;
import turtlelab.node.discovery.BootstrapFlags.InitialList;

/** A discovery that runs the {@link Joiner} and turns its result into bootstrap flags. */
public final class ElasticDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticDiscovery.class);

    private final DiscoveryMethod.Elastic method;
    private final ClientCredentials credentials;

    public ElasticDiscovery(DiscoveryMethod.Elastic method, ClientCredentials credentials) {
        this.credentials = credentials;
        this.method = method;
    }

    /** The result of a join attempt. */
    public sealed interface Result {
        /** Start with these flags. */
        record Start(BootstrapFlags flags) implements Result {}

        /** No cluster exists yet; bootstrap one with the underlying discovery method. */
        record NewCluster() implements Result {}

        record Refused(String reason) implements Result {}
    }

    /**
     * Tries to join.
     *
     * @param stored the identity from an earlier start, if any
     */
    public Result find(BootstrapFlags flags, Optional<NodeIdentity> stored) throws InterruptedException {
        var journal = new JoinJournal();
        var request = new JoinRequest(
                new JoinRequest.LocalNode(
                        flags.name(),
                        flags.advertisedPeerUrls().texts(),
                        stored.isEmpty(),
                        stored.map(identity -> identity.member().value())),
                method.options(),
                method.limits(),
                credentials);
        var result = new Joiner(source(), request, Clock.SYSTEM, journal).run();
        journal.lines().forEach(line -> LOG.info("join: {}", line));
        return switch (result) {
            case JoinResult.Bootstrap _ -> new Result.NewCluster();
            case JoinResult.Resume _ -> new Result.Start(flags);
            case JoinResult.Join(var _, var _, var cluster, var _) ->
                new Result.Start(new BootstrapFlags(
                        flags.name(),
                        flags.advertisedPeerUrls(),
                        new InitialList(cluster, flags.list().token()),
                        true));
            case JoinResult.Refused(var _, var reason) -> new Result.Refused("cluster join failed: " + reason);
        };
    }

    private MemberSource source() {
        return switch (method.source()) {
            case DiscoveryMethod.ServiceUrl(var url) -> MemberSources.service(new V2DiscoveryRegistry(url), url.text());
            case DiscoveryMethod.V3Keys keys ->
                MemberSources.service(
                        new V3DiscoveryRegistry(keys.endpoints(), keys.token(), keys.credentials()), keys.describe());
            case DiscoveryMethod.DnsSrv(var query, var _) ->
                MemberSources.dns(NameServerOverride.dns(), query.domain(), query.suffix());
            case DiscoveryMethod.Seeds(var urls) -> MemberSources.seeds(urls);
        };
    }
}
