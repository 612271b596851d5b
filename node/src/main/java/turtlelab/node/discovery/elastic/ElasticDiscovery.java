package turtlelab.node.discovery.elastic;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.join.base.Clock;
import turtlelab.join.elastic.JoinRequest;
import turtlelab.join.elastic.JoinResult;
import turtlelab.join.elastic.Joiner;
import turtlelab.join.elastic.JoinJournal;
import turtlelab.join.elastic.MemberSource;
import turtlelab.join.elastic.MemberSources;
import turtlelab.join.keys.V3DiscoveryRegistry;
import turtlelab.join.registry.V2DiscoveryRegistry;
import turtlelab.join.srv.NameServerOverride;
import turtlelab.node.discovery.BootstrapFlags;
import turtlelab.node.discovery.BootstrapFlags.InitialList;
import turtlelab.node.discovery.DiscoveryMethod;
import turtlelab.node.discovery.NodeIdentity;

/**
 * A discovery that runs the {@link Joiner} and turns its result into bootstrap flags.
 */
public final class ElasticDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticDiscovery.class);

    private final DiscoveryMethod.Elastic method;

    public ElasticDiscovery(DiscoveryMethod.Elastic method) {
        this.method = method;
    }

    /**
 * The result of a join attempt.
 */
    public sealed interface Result {
        /** Start with these flags. */
        record Start(BootstrapFlags flags) implements Result {}

        /**
 * No cluster exists yet; bootstrap one with the underlying discovery method.
 */
        record NewCluster() implements Result {}

        record Refused(String reason) implements Result {}
    }

    /**
 * Tries to join.
 * @param stored the identity from an earlier start, if any
 */
    public Result find(BootstrapFlags flags, Optional<NodeIdentity> stored)
            throws InterruptedException {
        var journal = new JoinJournal();
        var request =
                new JoinRequest(
                        new JoinRequest.LocalNode(
                                flags.name(),
                                flags.advertisedPeerUrls().texts(),
                                stored.isEmpty(),
                                stored.map(identity -> identity.member().value())),
                        method.options(),
                        method.limits());
        var result = new Joiner(source(), request, Clock.SYSTEM, journal).run();
        journal.lines().forEach(line -> LOG.info("join: {}", line));
        return switch (result) {
            case JoinResult.Bootstrap _ -> new Result.NewCluster();
            case JoinResult.Resume _ -> new Result.Start(flags);
            case JoinResult.Join(var _, var _, var cluster, var _) ->
                    new Result.Start(
                            new BootstrapFlags(
                                    flags.name(),
                                    flags.advertisedPeerUrls(),
                                    new InitialList(cluster, flags.list().token()),
                                    true));
            case JoinResult.Refused(var _, var reason) ->
                    new Result.Refused("cluster join failed: " + reason);
        };
    }

    private MemberSource source() {
        return switch (method.source()) {
            case DiscoveryMethod.ServiceUrl(var url) -> MemberSources.service(new V2DiscoveryRegistry(url), url.text());
            case DiscoveryMethod.V3Keys keys ->
                    MemberSources.service(new V3DiscoveryRegistry(keys.endpoints(), keys.token()), keys.describe());
            case DiscoveryMethod.DnsSrv(var query, var _) ->
                    MemberSources.dns(NameServerOverride.dns(), query.domain(), query.suffix());
            case DiscoveryMethod.Seeds(var urls) -> MemberSources.seeds(urls);
        };
    }
}
