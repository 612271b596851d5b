package turtlelab.node.state.mvcc.index;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The key storage of a {@link KeyIndex}. A short key is its original array; a long one is a {@link
 * OffHeapKey} while off-heap memory lasts, which spares the garbage collector. They share no
 * wrapper type, so a short key costs no extra object.
 *
 * <p>The apply thread writes and counts keys; any thread reads.
 */
final class KeyPool {
    /** The length from which off-heap storage is worth its handle object. */
    static final int LONG_KEY_BYTES = 128;

    private static final int SLAB_BYTES = 256 * 1024;
    private static final int MAX_SHARED_BYTES = SLAB_BYTES / 4;
    private static final int ARRAY_HEADER = 16;
    private static final int HANDLE_BYTES = 24;
    private static final int BACKOFF_KEYS = 4096;

    private final KeyAllocator allocator;
    private @Nullable KeySlab open;
    private volatile long slabBytes;
    private long liveBytes;
    private int backoff;

    KeyPool(KeyAllocator allocator) {
        this.allocator = allocator;
    }

    /** As {@link Arrays#compareUnsigned(byte[], byte[])}. */
    static int compare(Object key, byte[] other) {
        return key instanceof byte[] bytes ? Arrays.compareUnsigned(bytes, other) : ((OffHeapKey) key).compareTo(other);
    }

    /** Read-only: a short key is the index's own array. */
    static byte[] bytes(Object key) {
        return key instanceof byte[] bytes ? bytes : ((OffHeapKey) key).bytes();
    }

    /**
     * An on-heap separator between a key and the previous one: the key, or the shortest sufficient
     * prefix of a long one. So inner nodes pin no slab.
     */
    static byte[] separator(Object before, Object key) {
        return key instanceof byte[] bytes ? bytes : ((OffHeapKey) key).prefixAfter(bytes(before));
    }

    /** The estimated heap size of a key. */
    static int heapBytes(Object key) {
        return key instanceof byte[] bytes ? ARRAY_HEADER + bytes.length : HANDLE_BYTES;
    }

    /** The stored form of a key. Takes ownership of the array. */
    Object store(byte[] key) {
        if (key.length < LONG_KEY_BYTES) {
            return key;
        }
        var kept = offHeap(key);
        return kept == null ? key : kept;
    }

    /** Releases a key that the index has dropped. */
    void release(Object key) {
        if (key instanceof OffHeapKey offHeap) {
            liveBytes -= offHeap.length();
            offHeap.slab().release(offHeap);
            releaseIfEmpty(offHeap.slab());
        }
    }

    /** The off-heap bytes that keys pin. Any thread. */
    long slabBytes() {
        return slabBytes;
    }

    /** Whether repacking keys would free at least half of the memory. */
    boolean isFragmented() {
        return slabBytes > 2 * liveBytes + 2 * SLAB_BYTES;
    }

    /** A copy of the key in another slab if its own is sparse; otherwise null. */
    @Nullable
    OffHeapKey moved(Object key) {
        return key instanceof OffHeapKey offHeap
                        && offHeap.slab() != open
                        && offHeap.slab().isSparse()
                ? offHeap(offHeap.bytes())
                : null;
    }

    private @Nullable OffHeapKey offHeap(byte[] key) {
        var slab = key.length > MAX_SHARED_BYTES ? allocate(key.length) : shared(key.length);
        if (slab == null) {
            return null;
        }
        liveBytes += key.length;
        return slab.add(key);
    }

    private @Nullable KeySlab shared(int bytes) {
        var current = open;
        if (current != null && current.fits(bytes)) {
            return current;
        }
        var next = allocate(SLAB_BYTES);
        if (next != null) {
            open = next;
            if (current != null) {
                releaseIfEmpty(current);
            }
        }
        return next;
    }

    /** A failed allocation is slow, so it is not retried for every key. */
    private @Nullable KeySlab allocate(int bytes) {
        if (backoff > 0) {
            backoff--;
            return null;
        }
        var memory = allocator.allocate(bytes);
        if (memory == null) {
            backoff = BACKOFF_KEYS;
            return null;
        }
        count(bytes);
        return new KeySlab(memory);
    }

    private void releaseIfEmpty(KeySlab slab) {
        if (slab != open && slab.isEmpty()) {
            count(-slab.size());
            backoff = 0;
        }
    }

    /** Written by the apply thread alone. */
    private void count(int more) {
        var before = slabBytes;
        slabBytes = before + more;
    }
}
