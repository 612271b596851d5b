package turtlelab.labctl.timeline;

import java.util.List;
import turtlelab.labctl.fault.traffic.KeyRange;

/**
 * One way in which a process uses etcd, such as all its puts to one folder.
 *
 * @param prefix what its keys have in common, also in another run
 * @param detail its form for a reader, such as "transaction"; may be empty
 * @param isOngoing whether the process goes on with it, so that an outage can meet it
 */
public record EtcdUse(Kind kind, String prefix, List<KeyRange> ranges, String detail, boolean isOngoing) {
    /** Whether one of its keys has this prefix, or one of its ranges has such keys. */
    public boolean concerns(String wanted) {
        return ranges.stream().anyMatch(it -> it.overlaps(wanted));
    }

    /** Its keys for a reader. */
    public List<String> keys() {
        return ranges.stream().map(KeyRange::describe).distinct().toList();
    }

    /** What the process does. */
    public enum Kind {
        WATCH,
        /** A watch that filters out puts. */
        DELETION_WATCH,
        /** A key on a lease. It is ongoing if the process keeps it alive. */
        LEASED_KEY,
        WRITE,
        READ,
        SERIALIZABLE_READ,
        LOGIN,
        /** Any request of the v2 API. */
        V2
    }
}
