package turtlelab.labctl.lab.diagnosis;

import java.time.Duration;
import turtlelab.common.client.MetricSample;

/** A reader of the histogram of a node's WAL syncs since its start. */
final class FsyncHistogram {
    static final String METRIC = "etcd_disk_wal_fsync_duration_seconds";

    /** A few slow syncs are normal while a node creates its files. */
    private static final int MIN_SLOW_SYNCS = 3;

    private FsyncHistogram() {}

    /** The highest bucket bound that more than 1% of the syncs have exceeded. */
    static Duration findExceededBound(String metrics) {
        var buckets = MetricSample.parse(metrics, METRIC + "_bucket");
        double count = buckets.stream().mapToDouble(MetricSample::value).max().orElse(0);
        double seconds = 0;
        for (var bucket : buckets) {
            double slower = count - bucket.value();
            if (slower >= MIN_SLOW_SYNCS && slower > count / 100) {
                seconds = Math.max(seconds, Double.parseDouble(bucket.label("le")));
            }
        }
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
