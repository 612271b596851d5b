package turtlelab.labctl.lab.diagnosis;

import java.util.List;
import java.util.Optional;
import turtlelab.common.client.MetricSample;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.render.SizeFormat;

/**
 * The size of a member's database, from its metrics. All values are bytes.
 *
 * @param size what counts toward the quota
 * @param inUse what a defragmentation would leave
 * @param quota negative if there is none
 */
record DatabaseUsage(long size, long inUse, long quota) {
    private static final String SIZE = "etcd_mvcc_db_total_size_in_bytes";
    private static final String IN_USE = "etcd_mvcc_db_total_size_in_use_in_bytes";
    private static final String QUOTA = "etcd_server_quota_backend_bytes";

    static final List<String> METRICS = List.of(SIZE, IN_USE, QUOTA);

    /** The default limit of a request. A member raises the alarm for one that would exceed the quota. */
    private static final long MAX_REQUEST_BYTES = 3 << 19;

    /** turtled reuses free space, and counts only what is in use. */
    static Optional<DatabaseUsage> parse(String metrics, Engine engine) {
        var values = METRICS.stream()
                .flatMap(it -> MetricSample.parse(metrics, it).stream().limit(1))
                .map(it -> (long) it.value())
                .toList();
        if (values.size() < METRICS.size() || values.get(2) == 0) {
            return Optional.empty();
        }
        return Optional.of(new DatabaseUsage(values.get(engine == Engine.ETCD ? 0 : 1), values.get(1), values.get(2)));
    }

    /** Whether so much of the quota is free that the alarm would not return at once. */
    boolean hasRoom() {
        return leavesRoom(size);
    }

    boolean hasRoomOnceDefragmented() {
        return leavesRoom(inUse);
    }

    private boolean leavesRoom(long bytes) {
        return quota < 0 || quota - bytes >= Math.max(quota / 10, Math.min(quota / 2, MAX_REQUEST_BYTES));
    }

    /** Such as {@code 3 MB of a quota of 4 MB}. */
    String describe() {
        return SizeFormat.of(size) + (quota < 0 ? ", and no quota" : " of a quota of " + SizeFormat.of(quota));
    }
}
