package turtlelab.node.watch;

import turtlelab.node.base.HeapShares;

/**
 * The memory limits of a member's watches, in bytes.
 *
 * @param watchBytes for the watches themselves
 * @param queuedBytes for the queued responses of all streams
 * @param revisionBytes for the events that are read at once
 */
record WatchLimits(long watchBytes, long queuedBytes, long revisionBytes) {
    static final WatchLimits OF_HEAP =
            new WatchLimits(HeapShares.WATCHES, HeapShares.QUEUED_EVENTS, HeapShares.MAX_REVISION);
}
