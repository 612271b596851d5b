package turtlelab.node.listener;

/** The result of matching a connection's first bytes against one protocol. */
public enum ProtocolMatch {
    YES,
    NO,
    NEED_MORE
}
