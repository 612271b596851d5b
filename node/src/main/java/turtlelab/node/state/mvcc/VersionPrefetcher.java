package turtlelab.node.state.mvcc;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * A loader of a large range's versions. The table is in revision order, so looking them up in key
 * order reads a whole page for each. This loads a batch at a time, in the table's order, and hands
 * it out in the range's. Not thread-safe.
 */
final class VersionPrefetcher implements Iterator<KeyValue> {
    private static final int FIRST_BATCH = 1024;

    /** A version's array header, its slot, and its sorted position. */
    private static final int OVERHEAD = 32;

    private final long[] positions;
    private final LongFunction<Bytes> table;
    private final long maxBytes;
    private long[] sorted = {};
    private byte[] @Nullable [] batch = {};
    private int batchEnd;
    private long batchSize = FIRST_BATCH;
    private int next;

    /**
     * Creates a loader.
     *
     * @param table gives the stored form of a version
     * @param maxBytes the memory for a batch
     */
    VersionPrefetcher(long[] positions, LongFunction<Bytes> table, long maxBytes) {
        this.positions = positions;
        this.table = table;
        this.maxBytes = maxBytes;
    }

    @Override
    public boolean hasNext() {
        return next < positions.length;
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (next == batchEnd) {
            loadBatch();
        }
        long position = positions[next++];
        var stored = batch[Arrays.binarySearch(sorted, position)];
        return decode(position, stored == null ? table.apply(position) : Bytes.wrap(stored));
    }

    /** Visits all versions in no particular order, which takes far fewer reads. */
    void forEachUnordered(Consumer<KeyValue> visitor) {
        int step = Math.clamp(maxBytes / Long.BYTES, 1, Integer.MAX_VALUE);
        for (long from = 0; from < positions.length; from += step) {
            for (long position : sortedCopy((int) from, step)) {
                visitor.accept(decode(position, table.apply(position)));
            }
        }
    }

    /** What exceeds the memory is left out, and loaded when it is due. */
    private void loadBatch() {
        sorted = sortedCopy(next, batchSize);
        batch = new byte[sorted.length][];
        batchEnd = next + sorted.length;
        long bytes = 0;
        int loaded = 0;
        for (; loaded < sorted.length && bytes < maxBytes; loaded++) {
            var stored = table.apply(sorted[loaded]).raw();
            batch[loaded] = stored;
            bytes += OVERHEAD + stored.length;
        }
        batchSize = Math.max(1, loaded * (maxBytes - maxBytes / 16) / bytes);
    }

    private long[] sortedCopy(int from, long count) {
        var copy = Arrays.copyOfRange(positions, from, (int) Math.min(positions.length, from + count));
        Arrays.sort(copy);
        return copy;
    }

    private static KeyValue decode(long position, Bytes stored) {
        return RevisionTable.decode(position, stored.asByteBuffer(), true);
    }
}
