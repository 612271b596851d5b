package turtlelab.node.listener;

/**
 * A protocol matcher and the server for that protocol. The first matching route gets the
 * connection.
 */
public record ProtocolRoute(ProtocolMatcher matcher, ConnectionReceiver receiver) {}
