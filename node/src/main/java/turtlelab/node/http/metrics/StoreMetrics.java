package turtlelab.node.http.metrics;

import java.util.function.DoubleSupplier;
import turtlelab.node.replica.Replica;
import turtlelab.node.watch.WatchHub;

/** Metrics of the v3 key space and its watchers. */
public final class StoreMetrics {
    private final MetricsEndpoint metrics;

    public StoreMetrics(MetricsEndpoint metrics) {
        this.metrics = metrics;
    }

    /** Registers the key space metrics. */
    public void register(Replica replica) {
        sizes(replica);
        operations(replica);
        metrics.gauge(
                "etcd_debugging_mvcc_keys_total",
                "Total number of keys.",
                () -> replica.state().kv().keys());
        metrics.gauge(
                "etcd_debugging_mvcc_current_revision",
                "The current revision of store.",
                () -> replica.state().kv().revision());
        metrics.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "The revision of the last compaction in store.",
                () -> Math.max(0, replica.state().kv().compactedRevision()));
    }

    private void sizes(Replica replica) {
        DoubleSupplier allocated = () -> replica.state().size().allocated();
        var help = "Total size of the underlying database physically allocated in bytes.";
        metrics.gauge("etcd_mvcc_db_total_size_in_bytes", help, allocated);
        metrics.gauge("etcd_debugging_mvcc_db_total_size_in_bytes", help, allocated);
        metrics.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Total size of the underlying database logically in use in bytes.",
                () -> replica.state().size().inUse());
    }

    private void operations(Replica replica) {
        both("put", "puts", () -> replica.state().kv().counters().puts());
        both("delete", "deletes", () -> replica.state().kv().counters().deletions());
        both("range", "ranges", () -> replica.state().kv().counters().ranges());
        both("txn", "txns", () -> replica.state().kv().counters().txns());
    }

    /** etcd 3.4 exports these counters under both their new and their old names. */
    private void both(String operation, String plural, DoubleSupplier count) {
        var help = "Total number of " + plural + " seen by this member.";
        metrics.counter("etcd_mvcc_" + operation + "_total", help, count);
        metrics.counter("etcd_debugging_mvcc_" + operation + "_total", help, count);
    }

    /** Registers the watch metrics. */
    public void register(WatchHub watchHub) {
        metrics.gauge(
                "etcd_debugging_mvcc_watcher_total",
                "Total number of watchers.",
                () -> watchHub.stats().watches());
        metrics.gauge(
                "etcd_debugging_mvcc_watch_stream_total",
                "Total number of watch streams.",
                () -> watchHub.stats().streams());
        metrics.gauge(
                "etcd_debugging_mvcc_slow_watcher_total",
                "Total number of unsynced slow watchers.",
                () -> watchHub.stats().slow());
        metrics.counter(
                "etcd_debugging_mvcc_events_total",
                "Total number of events sent by this member.",
                watchHub::sentEvents);
        metrics.gauge(
                "etcd_debugging_mvcc_pending_events_total",
                "Total number of pending events to be sent.",
                () -> watchHub.stats().waitingEvents());
    }
}
