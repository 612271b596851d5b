package turtlelab.node.replica.maintenance;

import turtlelab.node.base.DurationHistogram;

/**
 * Duration histograms of state snapshots. Thread-safe.
 *
 * @param sent from capture until the last reader is done
 * @param received from a leader's offer until its snapshot is installed
 * @param syncs fsyncs of received snapshots
 */
public record SnapshotTimings(DurationHistogram sent, DurationHistogram received, DurationHistogram syncs) {
    private static final double SENT_SECONDS = 0.01;
    private static final double RECEIVED_SECONDS = 0.1;

    /** Creates empty histograms. */
    public SnapshotTimings() {
        this(
                DurationHistogram.from(SENT_SECONDS, 17),
                DurationHistogram.from(RECEIVED_SECONDS, 10),
                DurationHistogram.ofDisk());
    }
}
