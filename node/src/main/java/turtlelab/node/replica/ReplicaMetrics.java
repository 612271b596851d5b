package turtlelab.node.replica;

import turtlelab.node.base.DurationHistogram;
import turtlelab.node.replica.maintenance.SnapshotTimings;

/**
 * Counters since startup, for {@code /metrics}.
 *
 * @param pending proposals in flight
 * @param failed proposals rejected or timed out
 * @param leaderChanges leaders seen
 * @param commits durations of the state file's commits
 * @param syncs durations of its syncs, after which the log may be truncated
 */
public record ReplicaMetrics(
        long pending,
        long failed,
        long leaderChanges,
        DurationHistogram commits,
        DurationHistogram syncs,
        Applying applying,
        Reads reads) {
    /**
     * Apply statistics.
     *
     * @param completed entries that a local caller waited for
     * @param slow entries that took longer than 100 ms
     * @param installing whether a leader's snapshot is being installed
     * @param snapshots metrics of sent and received snapshots
     */
    public record Applying(long completed, long slow, boolean installing, SnapshotTimings snapshots) {}

    /**
     * Unsuccessful ReadIndex requests.
     *
     * @param slow not confirmed in time
     * @param failed rejected
     */
    public record Reads(long slow, long failed) {}
}
