package turtlelab.node.app;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.HeapLimit;
import turtlelab.node.base.HeapShares;
import turtlelab.node.state.HeapEstimate;
import turtlelab.node.storage.Storage;

/** A warning at startup, before stored data that exceeds the heap can end the process. */
final class HeapAdvice {
    private static final Logger LOG = LoggerFactory.getLogger(HeapAdvice.class);
    private static final long STEP_MB = 64;

    private HeapAdvice() {}

    static void warnIfTooSmall(Storage storage) {
        long bytes = HeapEstimate.ofLeasesAndV2(storage);
        if (bytes > HeapShares.DATA + HeapShares.GROWTH_IN_FLIGHT) {
            // Data may take half of the heap, and the keys without a lease need their part too.
            long heapMb = Math.ceilDiv((3 * bytes) >> 20, STEP_MB) * STEP_MB;
            LOG.warn(
                    "the stored leases and v2 keys take up to {} MB of a heap of {} MB;"
                            + " if this member runs out of memory or space,"
                            + " start it with TURTLED_HEAP={}m (`heap:` in lab.yaml)",
                    bytes >> 20,
                    HeapLimit.bytes() >> 20,
                    heapMb);
        }
    }
}
