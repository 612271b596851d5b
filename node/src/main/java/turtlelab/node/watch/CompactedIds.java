package turtlelab.node.watch;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The IDs of a stream's watches that a compaction has canceled. As in etcd, they stay reserved
 * until the client cancels them; otherwise a late cancel would hit a new watch. Some clients never
 * cancel, so only the newest are kept. Watch thread only.
 */
final class CompactedIds {
    static final int MAX_IDS = 1024;

    private static final long BYTES_EACH = 80;

    private final SequencedSet<Long> ids = new LinkedHashSet<>();

    void add(long id) {
        ids.add(id);
        if (ids.size() > MAX_IDS) {
            ids.removeFirst();
        }
    }

    boolean contains(long id) {
        return ids.contains(id);
    }

    void remove(long id) {
        ids.remove(id);
    }

    void clear() {
        ids.clear();
    }

    /** About how much memory they take, in bytes. */
    long estimatedSize() {
        return ids.size() * BYTES_EACH;
    }
}
