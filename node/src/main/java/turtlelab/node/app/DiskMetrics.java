package turtlelab.node.app;

import turtlelab.node.consensus.wal.WalMetrics;
import turtlelab.node.http.metrics.MetricsEndpoint;
import turtlelab.node.replica.LocalReplica;

/** The node's internal metrics: disk activity and slow operations. */
record DiskMetrics(LocalReplica replica, WalMetrics log, long quotaBytes) {
    void addTo(MetricsEndpoint endpoint) {
        log(endpoint);
        state(endpoint);
        snapshots(endpoint);
        slowOperations(endpoint);
        endpoint.gauge(
                "etcd_server_quota_backend_bytes", "Current backend storage quota size in bytes.", () -> quotaBytes);
        endpoint.gauge(
                "etcd_server_snapshot_apply_in_progress_total",
                "1 if the server is applying the incoming snapshot. 0 if none.",
                () -> replica.metrics().applying().installing() ? 1 : 0);
    }

    private void log(MetricsEndpoint endpoint) {
        endpoint.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "The latency distributions of fsync called by WAL.",
                log.syncs());
        endpoint.gauge(
                "etcd_disk_wal_write_bytes_total",
                "Total number of bytes written in WAL.",
                () -> log.writtenBytes().sum());
    }

    private void state(MetricsEndpoint endpoint) {
        var maintenance = replica.maintenance().metrics();
        endpoint.histogram(
                "etcd_disk_backend_commit_duration_seconds",
                "The latency distributions of commit called by backend.",
                replica.metrics().commits());
        endpoint.histogram(
                "etcd_disk_backend_defrag_duration_seconds",
                "The latency distribution of backend defragmentation.",
                maintenance.defragmentations());
        endpoint.gauge(
                "etcd_disk_defrag_inflight",
                "Whether or not defrag is active on the member. 1 means active, 0 means not.",
                () -> maintenance.defragmenting().get());
        endpoint.histogram(
                "etcd_mvcc_hash_duration_seconds",
                "The latency distribution of storage hash operation.",
                maintenance.hashes());
        endpoint.histogram(
                "etcd_mvcc_hash_rev_duration_seconds",
                "The latency distribution of storage hash by revision operation.",
                maintenance.kvHashes());
    }

    /**
     * Of etcd's two snapshot files, the one without keys is represented by the state file's syncs.
     */
    private void snapshots(MetricsEndpoint endpoint) {
        var snapshots = replica.metrics().applying().snapshots();
        endpoint.histogram(
                "etcd_disk_backend_snapshot_duration_seconds",
                "The latency distribution of backend snapshots.",
                snapshots.sent());
        endpoint.histogram(
                "etcd_snap_db_save_total_duration_seconds",
                "The total latency distributions of v3 snapshot save",
                snapshots.received());
        endpoint.histogram(
                "etcd_snap_db_fsync_duration_seconds",
                "The latency distributions of fsyncing .snap.db file",
                snapshots.syncs());
        endpoint.histogram(
                "etcd_snap_fsync_duration_seconds",
                "The latency distributions of fsync called by snap.",
                replica.metrics().syncs());
    }

    private void slowOperations(MetricsEndpoint endpoint) {
        endpoint.counter(
                "etcd_server_slow_apply_total",
                "The total number of slow apply requests (likely overloaded from slow disk).",
                () -> replica.metrics().applying().slow());
        endpoint.counter(
                "etcd_server_slow_read_indexes_total",
                "The total number of pending read indexes not in sync with leader's or timed out read index requests.",
                () -> replica.metrics().reads().slow());
        endpoint.counter(
                "etcd_server_read_indexes_failed_total",
                "The total number of failed read indexes seen.",
                () -> replica.metrics().reads().failed());
    }
}
