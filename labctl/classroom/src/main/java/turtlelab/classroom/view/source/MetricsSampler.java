package turtlelab.classroom.view.source;

import java.util.List;
import java.util.Optional;
import turtlelab.classroom.event.LabEvent;
import turtlelab.common.client.MetricSample;

/** A converter from one node's successive metric scrapes to the samples of the view's graphs. */
final class MetricsSampler {
    private static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";
    private static final String DB_SIZE = "etcd_mvcc_db_total_size_in_bytes";

    static final List<String> METRICS = List.of(FSYNC, LEADER_CHANGES, DB_SIZE);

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
