package turtlelab.node.watch;

import java.util.concurrent.atomic.LongAdder;

/**
 * Event counters of all streams. Thread-safe.
 *
 * @param waiting queued for their clients
 * @param waitingBytes the memory that all queued responses take
 * @param sent sent since startup, counted once per watch
 */
record WatchEventCounts(LongAdder waiting, LongAdder waitingBytes, LongAdder sent) {
    /** Creates counters at zero. */
    WatchEventCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }
}
