package turtlelab.node.state.auth;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

/**
 * A union of key ranges. Adjacent ranges merge: {@code [m,n)} and {@code [n,o)} cover {@code
 * [m,o)}.
 */
final class KeyRangeSet {
    /** Marks an open end; no non-empty range ends at the empty key. */
    private static final Bytes UNBOUNDED = Bytes.EMPTY;

    private final NavigableMap<Bytes, Bytes> ends = new TreeMap<>();

    KeyRangeSet(List<KeyRange> ranges) {
        ranges.stream().sorted(Comparator.comparing(KeyRange::key)).forEachOrdered(this::add);
    }

    private void add(KeyRange next) {
        var last = ends.lastEntry();
        if (last == null || !reaches(last.getValue(), next.key())) {
            ends.put(next.key(), end(next));
        } else if (!reaches(last.getValue(), end(next))) {
            ends.put(last.getKey(), end(next));
        }
    }

    /** An empty range counts as its first key. */
    boolean covers(KeyRange range) {
        var around = ends.floorEntry(range.key());
        return around != null && reaches(around.getValue(), end(range));
    }

    private static boolean reaches(Bytes end, Bytes other) {
        return end.equals(UNBOUNDED) || (!other.equals(UNBOUNDED) && end.compareTo(other) >= 0);
    }

    private static Bytes end(KeyRange range) {
        if (range.isSingle() || range.isEmpty()) {
            return Bytes.wrap(Arrays.copyOf(range.key().raw(), range.key().length() + 1));
        }
        return range.isOpen() ? UNBOUNDED : range.end();
    }
}
