package turtlelab.drivers.api;

/**
 * The current state of a node's daemon process.
 *
 * @param residentBytes resident memory (RSS), 0 if unknown
 */
public record NodeProcess(long pid, boolean paused, long residentBytes) {}
