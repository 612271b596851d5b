package turtlelab.node.discovery;

import java.time.Duration;
import java.util.List;
import turtlelab.join.elastic.JoinRequest;
import turtlelab.join.registry.DiscoveryUrl;
import turtlelab.join.srv.SrvCluster;

/**
 * The method by which a new node finds the initial members of its cluster.
 */
public sealed interface Finding {
    /**
 * A static member list.
 */
    record Listed() implements Finding {}

    /**
 * A method that queries an external source for the members.
 */
    sealed interface Meeting extends Finding {}

    /**
 * A discovery service.
 */
    record AtService(DiscoveryUrl url) implements Meeting {}

    /**
 * Discovery through the v3 keys of a running cluster, given its client URLs and a token.
 */
    record AtKeys(List<String> endpoints, String token) implements Meeting {
        public AtKeys {
            endpoints = List.copyOf(endpoints);
        }

        /**
 * Describes the source for messages.
 */
        public String where() {
            return "token %s at %s".formatted(token, String.join(",", endpoints));
        }
    }

    /**
 * DNS SRV records.
 */
    record InDns(SrvCluster.Question question, Patience patience) implements Meeting {}

    /**
 * Client URLs of running members; never bootstraps a new cluster.
 */
    record AtSeeds(List<String> clientUrls) implements Meeting {
        public AtSeeds {
            clientUrls = List.copyOf(clientUrls);
        }
    }

    /**
 * Joining by a strategy, which also works when the cluster is already running.
 */
    record Elastic(Meeting meeting, JoinRequest.Manner manner, JoinRequest.Limits limits)
            implements Finding {}

    /**
 * How long to wait for DNS to list all members.
 * @param expected the member count; 0 accepts any
 */
    record Patience(int expected, Duration limit) {}
}
