package turtlelab.common.membership.join;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;

/**
 * A node's request to join a cluster.
 *
 * @param node the joining node
 * @param options how it joins
 * @param limits size limits and timeouts
 */
public record JoinRequest(LocalNode node, Options options, Limits limits, ClientCredentials credentials) {
    /** Use the size stored at the discovery URL. */
    public static final int SIZE_FROM_DISCOVERY = -1;

    /** No limit to the size. */
    public static final int ANY_SIZE = 0;

    /** The configuration for requests to the members, which are yet to be found. */
    public ClientConfig client() {
        return ClientConfig.of(List.of(), limits.probeTimeout()).with(credentials);
    }

    /**
     * The joining node.
     *
     * @param storedId the member ID in its data directory, if any
     * @param fresh whether it has no data
     */
    public record LocalNode(String name, List<String> peerUrls, boolean fresh, Optional<Long> storedId) {
        public LocalNode {
            peerUrls = peerUrls.stream().sorted().toList();
        }

        String entry() {
            return String.join(
                    ",", peerUrls.stream().map(url -> name + "=" + url).toList());
        }
    }

    /**
     * The options of a join.
     *
     * @param learner join as a learner until caught up
     * @param dryRun only report what would be done
     */
    public record Options(JoinStrategy strategy, boolean learner, boolean dryRun) {}

    /**
     * Size limits and timeouts.
     *
     * @param clusterSize the maximum number of members, {@link #SIZE_FROM_DISCOVERY} or {@link
     *     #ANY_SIZE}
     * @param clientPort of members that have published no client URL
     * @param deadAfter how long a member must be unresponsive to count as dead
     * @param probeTimeout the timeout of each probe
     */
    public record Limits(int clusterSize, int clientPort, Duration deadAfter, Duration probeTimeout) {}
}
