package turtlelab.node.watch;

import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.HeapAccount;
import turtlelab.node.base.HeapTotal;

/**
 * Event counters of all streams. Thread-safe.
 *
 * @param waiting queued for their clients
 * @param waitingBytes the memory that all queued responses take
 * @param sent sent since startup, counted once per watch
 */
record WatchEventCounts(LongAdder waiting, HeapAccount waitingBytes, LongAdder sent) {
    /** Creates counters at zero. */
    WatchEventCounts(WatchLimits limits) {
        this(new LongAdder(), HeapTotal.OF_PROCESS.openAccount(limits.queuedBytes(), 0), new LongAdder());
    }
}
