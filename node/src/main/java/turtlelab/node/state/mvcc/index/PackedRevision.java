package turtlelab.node.state.mvcc.index;

/**
 * The encoding of a version's revision in one long: 39 bits main revision, 23 bits sub-revision, 1
 * tombstone bit. Packed revisions compare like revisions.
 */
public final class PackedRevision {
    public static final int MAX_SUB = (1 << 23) - 1;
    public static final long MAX_MAIN = (1L << 39) - 1;

    private static final int MAIN_SHIFT = 24;

    private PackedRevision() {}

    /** Packs a revision. */
    public static long revision(long main, int sub, boolean deletion) {
        if (main > MAX_MAIN || sub > MAX_SUB) {
            throw new IllegalStateException("revision " + main + "/" + sub + " is out of range");
        }
        return main << MAIN_SHIFT | (long) sub << 1 | (deletion ? 1 : 0);
    }

    /** The main revision. */
    public static long mainOf(long packed) {
        return packed >>> MAIN_SHIFT;
    }

    /** The sub-revision. */
    public static int subOf(long packed) {
        return (int) (packed >>> 1) & MAX_SUB;
    }

    /** Whether the version there is a deletion. */
    public static boolean isDeletion(long packed) {
        return (packed & 1) == 1;
    }

    /** The least packed revision within a main revision. */
    public static long firstOf(long main) {
        return main << MAIN_SHIFT;
    }

    /** The greatest packed revision within a main revision. */
    public static long lastOf(long main) {
        return main << MAIN_SHIFT | (1 << MAIN_SHIFT) - 1;
    }

    /** The least packed revision of any later version. */
    public static long after(long packed) {
        return (packed | 1) + 1;
    }
}
