package turtlelab.classroom.view.source;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.MetricSample;
import turtlelab.common.client.NodeStatus;

/** A converter from one node's successive metric scrapes to the samples of the view's graphs. */
final class MetricsSampler {
    private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";
    private static final String DB_SIZE = "etcd_mvcc_db_total_size_in_bytes";

    private static final String DB_IN_USE = "etcd_mvcc_db_total_size_in_use_in_bytes";
    private static final String QUOTA = "etcd_server_quota_backend_bytes";
    static final List<String> METRICS = List.of(FSYNC, LEADER_CHANGES, DB_SIZE, DB_IN_USE, QUOTA);

    private final String node;
    private double lastSeconds;
    private double lastCount;

    MetricsSampler(String node) {
        this.node = node;
    }

    /** Empty if the text lacks the metrics, as that of a starting node does. */
    Optional<LabEvent> sample(String text) {
        if (MetricSample.parse(text, DB_SIZE).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new LabEvent.Metrics(
                node, fsyncMillis(text), (long) value(text, LEADER_CHANGES), (long) value(text, DB_SIZE)));
    }

    /**
     * The node's row in the table of members.
     *
     * @param text empty if the scrape has failed; the latest status is then outdated too
     */
    LabEvent.Figures toFigures(
            String text, Optional<NodeStatus> status, boolean tls, Optional<Long> certificateExpires) {
        var alarm = status.filter(_ -> !text.isEmpty()).map(MetricsSampler::nameAlarm);
        return new LabEvent.Figures(
                node, find(text, DB_SIZE), find(text, DB_IN_USE), find(text, QUOTA), alarm, tls, certificateExpires);
    }

    private static String nameAlarm(NodeStatus status) {
        if (status.isCorrupt()) {
            return "CORRUPT";
        }
        return status.isFull() ? "NOSPACE" : "none";
    }

    private static Optional<Long> find(String text, String name) {
        return MetricSample.parse(text, name).stream().findFirst().map(it -> (long) it.value());
    }

    private Optional<Double> fsyncMillis(String text) {
        double seconds = value(text, FSYNC + "_sum");
        double count = value(text, FSYNC + "_count");
        boolean hasRestarted = count < lastCount || seconds < lastSeconds;
        double newSeconds = hasRestarted ? seconds : seconds - lastSeconds;
        double newCount = hasRestarted ? count : count - lastCount;
        lastSeconds = seconds;
        lastCount = count;
        return newCount > 0 ? Optional.of(1000 * newSeconds / newCount) : Optional.empty();
    }

    private static double value(String text, String name) {
        return MetricSample.parse(text, name).stream()
                .mapToDouble(MetricSample::value)
                .sum();
    }
}
