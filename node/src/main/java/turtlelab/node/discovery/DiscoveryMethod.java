package turtlelab.node.discovery;

import java.time.Duration;
import java.util.List;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.dns.SrvCluster;
import turtlelab.common.membership.join.JoinRequest;

/** The method by which a new node finds the initial members of its cluster. */
public sealed interface DiscoveryMethod {
    /** A static member list. */
    record StaticList() implements DiscoveryMethod {}

    /** A method that queries an external source for the members. */
    sealed interface Dynamic extends DiscoveryMethod {}

    /** A discovery service. */
    record ServiceUrl(DiscoveryUrl url) implements Dynamic {}

    /** Discovery through the v3 keys of a running cluster, given its client URLs and a token. */
    record V3Keys(List<String> endpoints, String token, ClientCredentials credentials) implements Dynamic {
        public V3Keys {
            endpoints = List.copyOf(endpoints);
        }

        /** Describes the source for messages. */
        public String describe() {
            return "token %s at %s".formatted(token, String.join(",", endpoints));
        }
    }

    /** DNS SRV records. */
    record DnsSrv(SrvCluster.Query query, DnsWait dnsWait) implements Dynamic {}

    /** Client URLs of running members; never bootstraps a new cluster. */
    record Seeds(List<String> clientUrls) implements Dynamic {
        public Seeds {
            clientUrls = List.copyOf(clientUrls);
        }
    }

    /** Joining by a strategy, which also works when the cluster is already running. */
    record Elastic(Dynamic source, JoinRequest.Options options, JoinRequest.Limits limits) implements DiscoveryMethod {}

    /**
     * How long to wait for DNS to list all members.
     *
     * @param expected the member count; 0 accepts any
     */
    record DnsWait(int expected, Duration timeout) {}
}
