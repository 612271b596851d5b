package turtlelab.node.state.mvcc.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KeyRange;

/**
 * An ordered in-memory index of all keys and their histories: about 100 bytes of heap for a 20-byte
 * key, with long keys off-heap. The apply thread writes; any thread reads without locks.
 *
 * <p>It is a copy-on-write B+ tree: a new key replaces its leaf by a copy, with one store into the
 * parent; a new history for a known key is one store into the leaf. A reader that holds a replaced
 * node sees a slightly older tree. That is safe because it captured a published revision first,
 * everything up to which was already indexed, and it ignores newer versions. (A skip list has three
 * times the cache misses and takes 25 more bytes per key.)
 */
public final class KeyIndex {
    private static final int NODE_CAPACITY = 64;
    private static final int MAX_LEVELS = 32;

    /** A history, its two slots in a leaf, and what its tombstone will add. */
    private static final int ENTRY_BYTES = 88;

    private final KeyPool pool;

    private volatile KeyNode root = KeyNode.emptyLeaf();
    private volatile int keys;
    private volatile long heapBytes;

    private final KeyNode[] path = new KeyNode[MAX_LEVELS];
    private final int[] steps = new int[MAX_LEVELS];

    /**
     * Creates an empty index.
     *
     * @param allocator allocates memory for long keys
     */
    public KeyIndex(KeyAllocator allocator) {
        this.pool = new KeyPool(allocator);
    }

    /** How many keys it holds. Any thread. */
    public int keys() {
        return keys;
    }

    /** Its memory use. Any thread. */
    public KeyMemory memory() {
        return new KeyMemory(heapBytes, pool.slabBytes());
    }

    public @Nullable KeyHistory get(Bytes key) {
        var node = root;
        while (!node.isLeaf()) {
            node = node.child(node.childFor(key.raw()));
        }
        var position = node.find(key.raw());
        return position < 0 ? null : node.history(position);
    }

    /** The index takes ownership of the key's array. */
    public void put(byte[] key, KeyHistory history) {
        var depth = descend(key);
        var leaf = path[depth];
        var position = leaf.find(key);
        if (position >= 0) {
            count(0, history.heapBytes() - leaf.history(position).heapBytes());
            leaf.history(position, history);
            return;
        }
        var insertAt = -position - 1;
        var name = pool.store(key);
        count(1, heapBytes(name, history));
        var larger = leaf.with(insertAt, name, history);
        if (larger.size() <= NODE_CAPACITY) {
            replace(depth, larger);
        } else {
            // Keys that come in ascending order fill their leaves.
            split(depth, larger, insertAt == leaf.size() ? insertAt : larger.size() / 2);
        }
    }

    private static int heapBytes(Object name, KeyHistory history) {
        return ENTRY_BYTES + KeyPool.heapBytes(name) + history.heapBytes();
    }

    /** Written by the apply thread alone. */
    private void count(int moreKeys, int moreBytes) {
        if (moreKeys != 0) {
            var last = keys;
            keys = last + moreKeys;
        }
        if (moreBytes != 0) {
            var last = heapBytes;
            heapBytes = last + moreBytes;
        }
    }

    public void remove(byte[] key) {
        var depth = descend(key);
        var position = path[depth].find(key);
        if (position < 0) {
            return;
        }
        var name = path[depth].name(position);
        count(-1, -heapBytes(name, path[depth].history(position)));
        pool.release(name);
        var smaller = path[depth].without(position);
        while (smaller.size() == 0 && depth > 0) {
            depth--;
            smaller = path[depth].without(steps[depth]);
        }
        replace(depth, smaller);
    }

    /** Whether off-heap keys are fragmented enough to be worth repacking. */
    public boolean isFragmented() {
        return pool.isFragmented();
    }

    /** Moves the key at the cursor if its slab is sparse. Apply thread. */
    public void repack(Cursor cursor) {
        var moved = pool.moved(cursor.name());
        if (moved != null) {
            var depth = descend(moved.bytes());
            var position = path[depth].find(moved.bytes());
            replace(depth, path[depth].renamed(position, moved));
            pool.release(cursor.name());
        }
    }

    /** A cursor over the keys of a range, ascending. */
    public Cursor in(KeyRange range) {
        var from = range.key().raw();
        if (range.isOpen()) {
            return new Cursor(from, null);
        }
        var to = range.isSingle()
                ? Arrays.copyOf(from, from.length + 1)
                : range.end().raw();
        return new Cursor(from, to);
    }

    /** A cursor over the keys after the given one, ascending; over all keys for null. */
    public Cursor after(byte @Nullable [] key) {
        var from = key == null ? new byte[0] : Arrays.copyOf(key, key.length + 1);
        return new Cursor(from, null);
    }

    /** Records the path from the root to the key's leaf; returns the leaf's depth. */
    private int descend(byte[] key) {
        var node = root;
        var depth = 0;
        path[0] = node;
        while (!node.isLeaf()) {
            steps[depth] = node.childFor(key);
            node = node.child(steps[depth]);
            path[++depth] = node;
        }
        return depth;
    }

    private void replace(int depth, KeyNode node) {
        if (depth == 0) {
            root = node;
        } else {
            path[depth - 1].child(steps[depth - 1], node);
        }
    }

    private void split(int depth, KeyNode large, int at) {
        var left = large.part(0, at);
        var right = large.part(at, large.size());
        var between = large.separatorAt(at);
        if (depth == 0) {
            root = KeyNode.inner(left, between, right);
            return;
        }
        var parent = path[depth - 1].split(steps[depth - 1], left, between, right);
        if (parent.size() <= NODE_CAPACITY) {
            replace(depth - 1, parent);
        } else {
            var last = steps[depth - 1] == path[depth - 1].size() - 1;
            split(depth - 1, parent, last ? parent.size() - 1 : parent.size() / 2);
        }
    }

    /** A cursor over the index. Call {@link #next} first. Not thread-safe. */
    public final class Cursor {
        private final byte @Nullable [] end;
        private KeyNode leaf = root;
        private byte @Nullable [] leafEnd;
        private int position;

        private Cursor(byte[] from, byte @Nullable [] end) {
            this.end = end;
            seek(from);
            position--;
        }

        /** Moves to the next key; false at the end. */
        public boolean next() {
            position++;
            while (position == leaf.size()) {
                if (leafEnd == null) {
                    return false;
                }
                seek(leafEnd);
            }
            return end == null || KeyPool.compare(name(), end) < 0;
        }

        /** Read-only: the index's own array, or a copy of a long key. */
        public byte[] key() {
            return KeyPool.bytes(name());
        }

        private Object name() {
            return leaf.name(position);
        }

        public KeyHistory history() {
            return leaf.history(position);
        }

        /**
         * Seeks to the first key at or after the given one in its leaf, and records where the next
         * leaf starts. A leaf may start with earlier keys, since it takes over an empty neighbour's
         * range.
         */
        private void seek(byte[] key) {
            var node = root;
            leafEnd = null;
            while (!node.isLeaf()) {
                var step = node.childFor(key);
                if (step < node.size() - 1) {
                    leafEnd = node.separator(step);
                }
                node = node.child(step);
            }
            leaf = node;
            var found = leaf.find(key);
            position = found >= 0 ? found : -found - 1;
        }
    }
}
