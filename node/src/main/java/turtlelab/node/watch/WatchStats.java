package turtlelab.node.watch;

/**
 * A snapshot of the watch gauges.
 *
 * @param watches of all streams
 * @param slow lagging watches
 * @param waitingEvents events queued for their clients
 */
public record WatchStats(int watches, int streams, int slow, long waitingEvents) {}
