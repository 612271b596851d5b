package turtlelab.node.replica;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.HeapLimit;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.state.LoadListener;
import turtlelab.node.state.mvcc.index.KeyMemory;

/**
 * A monitor of loading the state. It logs the progress of a long load, and abandons one that fills the heap, where the
 * JVM would collect garbage for minutes before it exits.
 */
final class LoadMonitor implements LoadListener {
    private static final Logger LOG = LoggerFactory.getLogger(LoadMonitor.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(2);
    private static final long ADVICE_STEP_MB = 64;

    /** The most that this member would have accepted itself. Members with a larger heap, and imports, store more. */
    private static final long ACCEPTED_BYTES = HeapShares.DATA + HeapShares.GROWTH_IN_FLIGHT;

    /** With more live objects than this, the servers and the young generation no longer fit. */
    private static final long MAX_LIVE_BYTES = HeapLimit.bytes() / 10 * 9 - (6 << 20);

    private final TimeSource time;
    private final long totalRows;
    private long rows;
    private long nextLog;
    private KeyMemory memory = new KeyMemory(0, 0);

    LoadMonitor(TimeSource time, long totalRows) {
        this.time = time;
        this.totalRows = totalRows;
        this.nextLog = time.deadline(LOG_INTERVAL);
    }

    @Override
    public void addRow(KeyMemory memory) {
        this.memory = memory;
        rows++;
        if (time.isPast(nextLog)) {
            LOG.info("loading the stored data: {} of {} records ({}%)", rows, totalRows, 100 * rows / totalRows);
            nextLog = time.deadline(LOG_INTERVAL);
        }
        // The estimate errs on the high side, so only a measurement may refuse data.
        if (memory.heapBytes() > ACCEPTED_BYTES && HeapLimit.isLiveDataAbove(MAX_LIVE_BYTES)) {
            throw new StateTooLargeException("this member's data does not fit into its heap: %d%% of it fill %d MB; %s"
                    .formatted(100 * rows / totalRows, HeapLimit.bytes() >> 20, advice()));
        }
    }

    /** Warns if the loaded data leaves too little of the heap to requests. */
    void finish() {
        if (memory.heapBytes() > ACCEPTED_BYTES) {
            LOG.warn(
                    "the stored data takes {} MB of a heap of {} MB; if this member runs out of memory or space, {}",
                    memory.heapBytes() >> 20,
                    HeapLimit.bytes() >> 20,
                    advice());
        }
    }

    /** Data may take half of the heap, and long keys three quarters of its size. The advice leaves room to grow. */
    private String advice() {
        double neededSoFar = Math.max(2.5 * memory.heapBytes(), 1.5 * (memory.heapBytes() + memory.offHeapBytes()));
        long megabytes = (long) (neededSoFar * totalRows / rows) >> 20;
        return "start it with TURTLED_HEAP=%dm (`heap:` in lab.yaml)"
                .formatted(Math.ceilDiv(megabytes, ADVICE_STEP_MB) * ADVICE_STEP_MB);
    }
}
