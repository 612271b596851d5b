package turtlelab.labctl.lab;

import java.util.Map;
import java.util.stream.Collectors;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;

/**
 * The initial-cluster configuration for a node's first start.
 *
 * @param cluster comma-separated {@code name=peerURL} of all initial or existing members; empty if
 *     the node uses discovery
 * @param state {@code new} to bootstrap the cluster, {@code existing} to join it
 * @param discovery the settings for discovering other members and advertising itself
 */
public record BootstrapConfig(String cluster, String state, Map<String, String> discovery) {

    public BootstrapConfig {
        discovery = Map.copyOf(discovery);
    }

    /** The node discovers the other initial members with these settings. */
    public static BootstrapConfig discovery(Map<String, String> settings) {
        return new BootstrapConfig("", "new", settings);
    }

    /** All nodes of the lab bootstrap the cluster together. */
    public static BootstrapConfig newCluster(LabSpec lab, Driver driver) {
        return new BootstrapConfig(
                lab.nodes().stream()
                        .map(node -> entry(node, NodeUrls.of(lab, driver, node).peer()))
                        .collect(Collectors.joining(",")),
                "new",
                Map.of());
    }

    /** The node joins a cluster that already lists it as a member. */
    public static BootstrapConfig joining(String cluster) {
        return new BootstrapConfig(cluster, "existing", Map.of());
    }

    /** The same with this one setting for finding the other members. */
    BootstrapConfig with(String variable, String value) {
        return new BootstrapConfig(cluster, state, Map.of(variable, value));
    }

    private static String entry(NodeSpec node, String peerUrl) {
        return node.name() + "=" + peerUrl;
    }
}
