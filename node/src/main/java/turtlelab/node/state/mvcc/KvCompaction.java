package turtlelab.node.state.mvcc;

import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.index.KeyIndex;

/**
 * An incremental removal of compacted versions, in small steps between batches. A scan of the key
 * index first takes out the obsolete versions. They are then removed from the table in revision
 * order, so that each page is rewritten once rather than once per key. They use no more memory than
 * they did in the index. Between the two phases, sparse off-heap keys are repacked.
 *
 * <p>The result depends only on the compacted revision, never on timing. After a restart the index
 * holds whatever was not yet removed, and the scan starts again. Apply thread.
 */
final class KvCompaction {
    private static final int KEYS_PER_STEP = 8192;
    private static final int VERSIONS_PER_STEP = 1024;
    private static final long BYTES_PER_STEP = 4 << 20;

    private final KeyIndex index;
    private final RevisionTable revisionTable;
    private final LongSupplier unsaved;
    private final PriorityQueue<Run> obsolete = new PriorityQueue<>(Comparator.comparingLong(Run::first));
    private long target;
    private Phase phase = Phase.REMOVING;
    private volatile boolean running;
    private byte @Nullable [] lastKey;

    private enum Phase {
        WALKING,
        REPACKING,
        REMOVING
    }

    /**
     * @param unsaved how many bytes of changes wait to be written
     */
    KvCompaction(KeyIndex index, RevisionTable revisionTable, LongSupplier unsaved) {
        this.index = index;
        this.revisionTable = revisionTable;
        this.unsaved = unsaved;
    }

    /** Starts or restarts the scan for a compaction to a revision. */
    void begin(long revision) {
        target = revision;
        lastKey = null;
        phase = Phase.WALKING;
        running = true;
    }

    /** Any thread. */
    boolean isRunning() {
        return running;
    }

    /** Does a bounded part of the work. */
    void step() {
        switch (phase) {
            case WALKING -> walk();
            case REPACKING -> repack();
            case REMOVING -> remove();
        }
        running = phase != Phase.REMOVING || !obsolete.isEmpty();
    }

    private void walk() {
        var run = new Run();
        var keys = 0;
        for (var cursor = index.after(lastKey); cursor.next(); ) {
            shrink(cursor, run);
            if (++keys == KEYS_PER_STEP || run.count >= KEYS_PER_STEP) {
                lastKey = cursor.key();
                enqueue(run);
                return;
            }
        }
        enqueue(run);
        lastKey = null;
        phase = index.isFragmented() ? Phase.REPACKING : Phase.REMOVING;
    }

    private void repack() {
        var keys = 0;
        for (var cursor = index.after(lastKey); cursor.next(); ) {
            index.repack(cursor);
            if (++keys == KEYS_PER_STEP) {
                lastKey = cursor.key();
                return;
            }
        }
        phase = Phase.REMOVING;
    }

    private void shrink(KeyIndex.Cursor cursor, Run run) {
        var kept = cursor.history().compactedTo(target, run::add);
        if (kept == null) {
            index.remove(cursor.key());
        } else if (kept != cursor.history()) {
            index.put(cursor.key(), kept);
        }
    }

    private void enqueue(Run run) {
        if (run.count > 0) {
            run.sort();
            obsolete.add(run);
        }
    }

    /** A step removes fewer versions if they are large, since their pages must be rewritten. */
    private void remove() {
        var limit = unsaved.getAsLong() + BYTES_PER_STEP;
        for (int i = 0; i < VERSIONS_PER_STEP && !obsolete.isEmpty() && unsaved.getAsLong() < limit; i++) {
            var run = obsolete.remove();
            revisionTable.remove(run.first());
            if (run.skip()) {
                obsolete.add(run);
            }
        }
    }

    /** The obsolete versions found in one step, ascending. */
    private static final class Run {
        private long[] positions = new long[1024];
        private int count;
        private int next;

        void add(long packed) {
            if (count == positions.length) {
                positions = Arrays.copyOf(positions, 2 * count);
            }
            positions[count++] = packed;
        }

        void sort() {
            positions = Arrays.copyOf(positions, count);
            Arrays.sort(positions);
        }

        long first() {
            return positions[next];
        }

        /** Advances to the next one; false at the end. */
        boolean skip() {
            return ++next < count;
        }
    }
}
