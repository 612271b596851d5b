package turtlelab.node.discovery;

/**
 * The result of discovering the initial members of a cluster.
 */
public sealed interface Founders {
    /**
 * The bootstrap flags, completed with the discovered members.
 */
    record Known(BootstrapFlags flags) implements Founders {}

    /**
 * The node cannot start; the reason may have several lines.
 */
    record Refused(String reason) implements Founders {}
}
