package turtlelab.node.discovery;

/** The result of discovering the initial members of a cluster. */
public sealed interface InitialMembers {
    /** The bootstrap flags, completed with the discovered members. */
    record Known(BootstrapFlags flags) implements InitialMembers {}

    /** The node cannot start; the reason may have several lines. */
    record Refused(String reason) implements InitialMembers {}
}
