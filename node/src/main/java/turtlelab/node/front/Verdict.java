package turtlelab.node.front;

/**
 * The result of matching a connection's first bytes against one protocol.
 */
public enum Verdict {
    YES,
    NO,
    NEED_MORE
}
