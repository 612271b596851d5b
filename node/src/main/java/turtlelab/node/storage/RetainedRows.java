package turtlelab.node.storage;

import java.util.Objects;
import java.util.function.Function;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.RootReference;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * The rows of a table, kept readable for slow readers although they may be removed. The table's rows never change, so a
 * reader uses its newest version and holds no space. Only when rows are about to be removed does {@link #freeze} pin
 * that version, once for all open readers. Thread-safe.
 */
public final class RetainedRows {
    private final Storage storage;
    private final MVMap<byte[], byte[]> map;
    private Generation current = new Generation();

    /** The readers that were opened between two freezes. */
    private static final class Generation {
        private int readers;
        private volatile @Nullable FrozenTable frozen;
    }

    private record FrozenTable(StoragePin pin, RootReference<byte[], byte[]> root) {}

    public RetainedRows(Storage storage, StorageTable table) {
        this.storage = storage;
        this.map = table.map();
    }

    /**
     * Opens a reader of the present rows, except those whose removal an earlier freeze has announced.
     *
     * @throws StorageRetiredException if the storage is closed or replaced
     */
    public synchronized Reader open() {
        if (!storage.retain()) {
            throw new StorageRetiredException();
        }
        current.readers++;
        return new Reader(current);
    }

    /** Announces that rows will be removed. Apply thread. */
    public synchronized void freeze() {
        if (current.readers > 0) {
            current.frozen = new FrozenTable(storage.pin(), map.flushAndGetRoot());
            current = new Generation();
        }
    }

    private synchronized void release(Generation generation) {
        var frozen = generation.frozen;
        if (--generation.readers == 0 && frozen != null) {
            frozen.pin.close();
        }
        storage.release();
    }

    /** A reader, which also keeps a replaced file open. Its owner closes it once. */
    public final class Reader implements AutoCloseable {
        private final Generation generation;

        private Reader(Generation generation) {
            this.generation = generation;
        }

        /** The value of a row that exists. */
        public Bytes get(Bytes key) {
            try (var _ = storage.pin()) {
                return Bytes.wrap(Objects.requireNonNull(map.get(root().root, key.raw())));
            }
        }

        /** Reads rows upwards from a key. The cursor is valid only during the call. */
        public <T> T scan(Bytes from, Function<StorageTable.Entries, T> reading) {
            try (var _ = storage.pin()) {
                return reading.apply(new StorageTable.Entries(new Cursor<>(root(), from.raw(), null)));
            }
        }

        /** Whether this reader keeps disk space from being reused. */
        public boolean holdsSpace() {
            return generation.frozen != null || storage.isRetired();
        }

        private RootReference<byte[], byte[]> root() {
            var newest = map.getRoot(); // This comes first: without a freeze after it, it lacks no row.
            var frozen = generation.frozen;
            return frozen == null ? newest : frozen.root;
        }

        @Override
        public void close() {
            release(generation);
        }
    }
}
