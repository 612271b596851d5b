package turtlelab.common.discovery;

/**
 * A registered member: its ID in hexadecimal, and {@code name=url,name=url}.
 *
 * @param createdIndex the registration order; the earliest entries form the cluster
 */
public record DiscoveryEntry(String id, String value, long createdIndex) {}
