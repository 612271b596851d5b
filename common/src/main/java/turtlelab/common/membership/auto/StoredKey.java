package turtlelab.common.membership.auto;

/**
 * A v3 key with its current value.
 *
 * @param created its create revision
 * @param modified its mod revision
 */
public record StoredKey(String key, String value, long created, long modified) {}
