package turtlelab.node.discovery;

/** A decision on how a node starts. */
public sealed interface BootstrapDecision {
    /** The node has started before; the bootstrap flags are ignored. */
    record Restart(NodeIdentity identity) implements BootstrapDecision {}

    /** The node is an initial member of a new cluster. */
    record NewCluster(NodeIdentity identity) implements BootstrapDecision {}

    /** The node was added to a running cluster and replicates its state from there. */
    record Join(NodeIdentity identity) implements BootstrapDecision {}

    /** The node must not start. */
    record Refused(String reason) implements BootstrapDecision {}
}
