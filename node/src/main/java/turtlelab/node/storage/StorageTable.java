package turtlelab.node.storage;

import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * One ordered table of a {@link Storage}. Changed by the apply thread alone; read from any thread
 * that holds a {@link Storage#pin pin} (the apply thread needs none). Changes reach the disk with
 * the next {@link Storage#commit commit}, all tables together.
 */
public final class StorageTable {
    /** A page has at most 48 rows, so it stays small if its values are no larger than this. */
    private static final int SMALL_VALUE_BYTES = 1024;

    private final MVMap<byte[], byte[]> map;
    private final Runnable afterChange;

    StorageTable(MVMap<byte[], byte[]> map, Runnable afterChange) {
        this.map = map;
        this.afterChange = afterChange;
    }

    /** The value of a key, or null. */
    public @Nullable Bytes get(Bytes key) {
        var value = map.get(key.raw());
        return value == null ? null : Bytes.wrap(value);
    }

    /**
     * Sets a key. Keys that come in ascending order cost least: they fill pages from left to right.
     */
    public void put(Bytes key, Bytes value) {
        var replaced = map.put(key.raw(), value.raw());
        if (replaced != null && value.length() > Math.max(replaced.length, SMALL_VALUE_BYTES)) {
            // MVStore splits a page only on an insertion, so growing values would stay in one page.
            map.remove(key.raw());
            map.put(key.raw(), value.raw());
        }
        afterChange.run();
    }

    /** Removes a key, if it is there. */
    public void remove(Bytes key) {
        map.remove(key.raw());
        afterChange.run();
    }

    public void clear() {
        map.clear();
    }

    public long count() {
        return map.sizeAsLong();
    }

    /**
     * Iterates upwards from a key (inclusive) over the current content; later changes are not seen.
     */
    public Entries from(Bytes key) {
        return new Entries(map.cursor(key.raw()));
    }

    MVMap<byte[], byte[]> map() {
        return map;
    }

    /** A cursor: {@link #next} advances, the other methods read the current entry. */
    public static final class Entries {
        private final Cursor<byte[], byte[]> cursor;

        Entries(Cursor<byte[], byte[]> cursor) {
            this.cursor = cursor;
        }

        /** Moves to the next entry; false at the end. */
        public boolean next() {
            if (!cursor.hasNext()) {
                return false;
            }
            cursor.next();
            return true;
        }

        public Bytes key() {
            return Bytes.wrap(cursor.getKey());
        }

        public Bytes value() {
            return Bytes.wrap(cursor.getValue());
        }
    }
}
