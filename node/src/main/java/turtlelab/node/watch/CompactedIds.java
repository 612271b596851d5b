package turtlelab.node.watch;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The IDs of a stream's watches that a compaction has ended. They stay taken until the client
 * cancels them, as in etcd: else its late cancel would end a new watch. Some clients never do, so
 * only the newest are kept. Watch thread only.
 */
final class CompactedIds {
    static final int MOST = 1024;

    private static final long BYTES_EACH = 80;

    private final SequencedSet<Long> ids = new LinkedHashSet<>();

    void add(long id) {
        ids.add(id);
        if (ids.size() > MOST) {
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
    long weight() {
        return ids.size() * BYTES_EACH;
    }
}
