package turtlelab.node.discovery;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.common.base.Clock;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.DnsLookupException;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.discovery.dns.SrvCluster;
import turtlelab.common.discovery.dns.SrvCluster.Result;
import turtlelab.node.discovery.BootstrapFlags.InitialList;

/**
 * A discovery of the initial members from SRV records. If a count is expected, it waits for that
 * many: a node that starts from a partial list would bootstrap a different cluster.
 */
public final class SrvDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(SrvDiscovery.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final DiscoveryMethod.DnsSrv method;
    private final Dns dns;
    private final Clock clock;

    SrvDiscovery(DiscoveryMethod.DnsSrv method, Dns dns, Clock clock) {
        this.method = method;
        this.dns = dns;
        this.clock = clock;
    }

    /** Uses this process's name server. */
    public static SrvDiscovery of(DiscoveryMethod.DnsSrv method) {
        return new SrvDiscovery(method, NameServerOverride.dns(), Clock.SYSTEM);
    }

    /** Looks up the initial members, waiting if configured, and adds them to the flags. */
    public InitialMembers find(BootstrapFlags flags) throws InterruptedException {
        var wait = method.dnsWait();
        if (wait.expected() == 0) {
            LOG.warn("without --discovery-srv-expect this node uses the current SRV records;"
                    + " if they are incomplete, it bootstraps a separate cluster");
            return lookup().map(result -> initialMembers(result, flags)).orElseGet(this::lookupFailed);
        }
        var begin = clock.nanos();
        var lastLogged = "";
        while (true) {
            var found = lookup();
            var seen = found.map(it -> it.targets().size()).orElse(0);
            if (seen > wait.expected()) {
                return refused("DNS lists %d members but --discovery-srv-expect is %d: %s"
                        .formatted(seen, wait.expected(), targets(found)));
            }
            if (seen == wait.expected() && isComplete(found)) {
                return initialMembers(found.orElseThrow(), flags);
            }
            if (clock.since(begin).compareTo(wait.timeout()) >= 0) {
                return refused("DNS lists %d of %d members after %d s: %s"
                        .formatted(seen, wait.expected(), wait.timeout().toSeconds(), targets(found)));
            }
            lastLogged = logProgress(seen, targets(found), lastLogged);
            clock.pause(POLL_INTERVAL);
        }
    }

    private String logProgress(int seen, String targets, String lastLogged) {
        if (!targets.equals(lastLogged)) {
            var expected = method.dnsWait().expected();
            LOG.info("DNS lists {} of {} members, waiting for the rest: {}", seen, expected, targets);
        }
        return targets;
    }

    private static boolean isComplete(Optional<Result> found) {
        return found.filter(it -> it.entries().size() >= it.targets().size()).isPresent();
    }

    private static String targets(Optional<Result> found) {
        return found.map(it -> String.join(", ", it.targets()) + (it.problems().isEmpty() ? "" : " " + it.problems()))
                .orElse("nothing");
    }

    private String failure = "";

    private Optional<Result> lookup() {
        try {
            return Optional.of(new SrvCluster(dns).lookup(method.query()));
        } catch (DnsLookupException e) {
            failure = String.valueOf(e.getMessage());
            return Optional.empty();
        }
    }

    private InitialMembers lookupFailed() {
        return refused(failure);
    }

    private InitialMembers initialMembers(Result result, BootstrapFlags flags) {
        var list = result.initialCluster();
        if (result.entries().stream().noneMatch(it -> it.startsWith(flags.name() + "="))) {
            return refused("cannot find local etcd member \"%s\" in SRV records%n%s"
                    .formatted(flags.name(), SrvCluster.comparison(method.query(), result)));
        }
        LOG.info("initial members from DNS: {}", list);
        return new InitialMembers.Known(new BootstrapFlags(
                flags.name(),
                flags.advertisedPeerUrls(),
                new InitialList(list, flags.list().token()),
                flags.existing()));
    }

    private static InitialMembers refused(String why) {
        return new InitialMembers.Refused("error setting up initial cluster: " + why);
    }
}
