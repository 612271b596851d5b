package turtlelab.node.replica;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import turtlelab.node.base.TimeSource;
import turtlelab.node.replica.maintenance.SnapshotTimings;
import turtlelab.node.storage.StateSnapshotReader;

/** Metrics of applying entries, since startup. Written by the apply thread, read by any. */
final class ApplyMetrics {
    /** What etcd calls a slow apply. */
    private static final long SLOW_NANOS = 100_000_000;

    private final TimeSource time;
    private final LongAdder completed = new LongAdder();
    private final LongAdder slow = new LongAdder();
    private final SnapshotTimings snapshots = new SnapshotTimings();
    private volatile boolean installing;

    ApplyMetrics(TimeSource time) {
        this.time = time;
    }

    /** Applies one entry and counts it if it is slow. */
    <T> T timed(Supplier<T> entry) {
        long from = time.nanos();
        var result = entry.get();
        if (time.nanos() - from > SLOW_NANOS) {
            slow.increment();
        }
        return result;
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
