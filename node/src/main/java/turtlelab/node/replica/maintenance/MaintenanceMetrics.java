package turtlelab.node.replica.maintenance;

import java.util.concurrent.atomic.AtomicInteger;
import turtlelab.node.base.DurationHistogram;

/**
 * Durations of maintenance operations since startup. Thread-safe.
 *
 * @param hashes of the whole state
 * @param kvHashes of the v3 key space
 * @param defragmenting defragmentations in progress
 */
public record MaintenanceMetrics(
        DurationHistogram hashes,
        DurationHistogram kvHashes,
        DurationHistogram defragmentations,
        AtomicInteger defragmenting) {
    private static final double HASH_SECONDS = 0.01;
    private static final double DEFRAGMENTATION_SECONDS = 0.1;

    /** Creates empty metrics. */
    public MaintenanceMetrics() {
        this(
                DurationHistogram.from(HASH_SECONDS, 15),
                DurationHistogram.from(HASH_SECONDS, 15),
                DurationHistogram.from(DEFRAGMENTATION_SECONDS, 13),
                new AtomicInteger());
    }
}
