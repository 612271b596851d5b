package turtlelab.node.consensus.wal;

import java.util.concurrent.atomic.LongAdder;
import turtlelab.node.base.DurationHistogram;
import turtlelab.node.base.TimeSource;

/**
 * The WAL's disk metrics since startup. Thread-safe.
 *
 * @param time the clock that times syncs
 * @param syncs sync latencies
 * @param writtenBytes bytes written, including framing
 */
public record WalMetrics(TimeSource time, DurationHistogram syncs, LongAdder writtenBytes) {
    /** Creates empty metrics. */
    public WalMetrics(TimeSource time) {
        this(time, DurationHistogram.ofDisk(), new LongAdder());
    }

    /** Returns metrics that are not exported. */
    public static WalMetrics unexported() {
        return new WalMetrics(TimeSource.SYSTEM);
    }
}
