package turtlelab.node.state.mvcc.index;

import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The packed revisions (see {@link PackedRevision}) of one key's versions, ascending. Immutable for
 * readers: a key's next history shares the array of older versions, but readers never look beyond
 * their own count. Kept small because the heap holds one per key.
 */
public final class KeyHistory {
    /** Stands for "no version". */
    public static final long NONE = -1;

    private static final int ARRAY_HEADER = 16;

    private final long newest;
    private final long createRevision;
    private final long version;
    private final long @Nullable [] older;
    private final int olderCount;

    private KeyHistory(long newest, Generation generation, long @Nullable [] older, int olderCount) {
        this.newest = newest;
        this.createRevision = generation.createRevision;
        this.version = generation.version;
        this.older = older;
        this.olderCount = olderCount;
    }

    /** A key's create revision and version; {@link #DELETED} for a deleted key. */
    public record Generation(long createRevision, long version) {
        public static final Generation DELETED = new Generation(0, 0);
    }

    public static KeyHistory startingWith(long packed, Generation generation) {
        return new KeyHistory(packed, generation, null, 0);
    }

    /** With one more version. Must be called on a key's last history only, by the one writer. */
    public KeyHistory with(long packed, Generation generation) {
        var array = older;
        if (array == null) {
            array = new long[1];
        } else if (array.length == olderCount) {
            array = Arrays.copyOf(array, olderCount + (olderCount >> 1) + 1);
        }
        array[olderCount] = newest;
        return new KeyHistory(packed, generation, array, olderCount + 1);
    }

    public long newest() {
        return newest;
    }

    public boolean isLive() {
        return !PackedRevision.isDeletion(newest);
    }

    /** The key's generation as of its newest version. */
    public Generation generation() {
        return new Generation(createRevision, version);
    }

    /** The newest version at or before a revision; {@link #NONE} when there is none. */
    public long at(long revision) {
        return upTo(PackedRevision.lastOf(revision));
    }

    /** The newest version at or before a packed revision; {@link #NONE} when there is none. */
    public long upTo(long limit) {
        if (newest <= limit) {
            return newest;
        }
        var found = olderUpTo(limit);
        return found < 0 || older == null ? NONE : older[found];
    }

    /**
     * Drops compacted versions: of those at or before the revision only the last stays, unless it
     * is a deletion before that revision.
     *
     * @param removed receives each dropped version
     * @return null if nothing is left; this history if nothing was dropped
     */
    public @Nullable KeyHistory compactedTo(long revision, LongConsumer removed) {
        var limit = PackedRevision.lastOf(revision);
        var last = newest <= limit ? olderCount : olderUpTo(limit);
        if (last < 0) {
            return this;
        }
        var packed = version(last);
        var dropped = PackedRevision.isDeletion(packed) && PackedRevision.mainOf(packed) < revision;
        var first = dropped ? last + 1 : last;
        if (first == 0) {
            return this;
        }
        for (int i = 0; i < first; i++) {
            removed.accept(version(i));
        }
        return first > olderCount ? null : startingAt(first);
    }

    /** Whether a compaction to a revision keeps a version that is at or before it. */
    public boolean keeps(long packed, long compacted) {
        return at(compacted) == packed
                && !(PackedRevision.isDeletion(packed) && PackedRevision.mainOf(packed) < compacted);
    }

    /** About how many bytes of the heap the older versions take. */
    int heapBytes() {
        return older == null ? 0 : ARRAY_HEADER + Long.BYTES * older.length;
    }

    private KeyHistory startingAt(int first) {
        if (older == null || first == olderCount) {
            return new KeyHistory(newest, generation(), null, 0);
        }
        var rest = Arrays.copyOfRange(older, first, olderCount);
        return new KeyHistory(newest, generation(), rest, rest.length);
    }

    private long version(int position) {
        return older == null || position == olderCount ? newest : older[position];
    }

    /** Position of the last older version at or before a packed revision; -1 when there is none. */
    private int olderUpTo(long limit) {
        var array = older;
        if (array == null) {
            return -1;
        }
        var found = Arrays.binarySearch(array, 0, olderCount, limit);
        return found >= 0 ? found : -found - 2;
    }
}
