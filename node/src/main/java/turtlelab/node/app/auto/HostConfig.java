package turtlelab.node.app.auto;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import turtlelab.common.membership.auto.ReconcilePolicy;

/**
 * The startup configuration of a host of an automatic cluster.
 *
 * @param name of the host and of its member
 * @param seeds client URLs of an existing cluster; empty for the first host
 * @param idealSize the cluster size that the first host requests
 * @param server whether it may become a member
 * @param lease how long the others wait for an unresponsive host
 * @param policy the reconciler's settings while this host is leader
 */
public record HostConfig(
        String name,
        Path directory,
        Addresses addresses,
        List<String> seeds,
        int idealSize,
        boolean server,
        String zone,
        Duration lease,
        ReconcilePolicy policy) {
    public HostConfig {
        seeds = List.copyOf(seeds);
    }

    /** The URLs of its member. */
    public record Addresses(List<String> client, List<String> peer) {
        public Addresses {
            client = List.copyOf(client);
            peer = peer.stream().sorted().toList();
        }
    }
}
