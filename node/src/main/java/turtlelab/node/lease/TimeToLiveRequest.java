package turtlelab.node.lease;

/** A request for the remaining TTL of a lease, and optionally its keys. */
public record TimeToLiveRequest(long id, boolean keys) {}
