package turtlelab.node.replica;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.SlowWarning;
import turtlelab.node.replica.maintenance.SnapshotTimings;
import turtlelab.node.state.Command;
import turtlelab.node.state.mvcc.Operation;
import turtlelab.node.storage.StateSnapshotReader;

/** Metrics of applying entries, since startup, and the warning about slow ones. Thread-safe. */
final class ApplyMetrics {

    private final TimeSource time;
    private final Duration slowApply;
    private final SlowWarning warning;
    private final LongAdder completed = new LongAdder();
    private final LongAdder slow = new LongAdder();
    private final SnapshotTimings snapshots = new SnapshotTimings();
    private volatile boolean installing;

    ApplyMetrics(TimeSource time, Duration slowApply) {
        this.slowApply = slowApply;
        this.warning = new SlowWarning(ApplyMetrics.class, time, "apply request took too long");
        this.time = time;
    }

    /** Applies one entry and reports it if it is slow. */
    <T> T timed(Command command, Supplier<T> entry) {
        long from = time.nanos();
        var result = entry.get();
        long took = time.nanos() - from;
        if (took > slowApply.toNanos()) {
            reportSlow(took, () -> RequestSummary.of(command));
        }
        return result;
    }

    /** A read waits for other members, so it is timed by the cluster's clock, which a lab may have paused. */
    Runnable startReadTimer(Operation read) {
        long from = time.ofCluster().nanos();
        return () -> {
            long took = time.ofCluster().nanos() - from;
            if (took > slowApply.toNanos()) {
                reportSlow(took, () -> "read-only " + RequestSummary.of(read));
            }
        };
    }

    private void reportSlow(long took, Supplier<String> request) {
        slow.increment();
        warning.report(() -> SlowWarning.describe(took, slowApply) + ", request: " + request.get());
    }

    /** Counts entries that a local caller waited for. */
    void completed(int entries) {
        completed.add(entries);
    }

    /** Times a newly captured snapshot until it is closed. */
    StateSnapshotReader timed(StateSnapshotReader snapshot) {
        long from = time.nanos();
        return snapshot.whenClosed(() -> snapshots.sent().add(time.nanos() - from));
    }

    /** Wraps a snapshot installer so that the metrics show when it runs. */
    SnapshotConversions.Receiver receiver(SnapshotConversions.Installer installer) {
        return new SnapshotConversions.Receiver(
                (mark, storage) -> {
                    installing = true;
                    installer.installed(mark, storage);
                    installing = false;
                },
                snapshots,
                time);
    }

    ReplicaMetrics.Applying now() {
        return new ReplicaMetrics.Applying(completed.sum(), slow.sum(), installing, snapshots);
    }
}
