package turtlelab.node.state.mvcc.index;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * An append-only block of memory for keys. Nothing is overwritten, since readers may still use a
 * key that the index has dropped. Only the apply thread uses its counters.
 */
final class KeySlab {
    private final MemorySegment memory;
    private int used;
    private int live;

    KeySlab(MemorySegment memory) {
        this.memory = memory;
    }

    MemorySegment memory() {
        return memory;
    }

    int size() {
        return (int) memory.byteSize();
    }

    boolean fits(int bytes) {
        return size() - used >= bytes;
    }

    OffHeapKey add(byte[] key) {
        MemorySegment.copy(key, 0, memory, ValueLayout.JAVA_BYTE, used, key.length);
        var added = new OffHeapKey(this, used, key.length);
        used += key.length;
        live += key.length;
        return added;
    }

    void release(OffHeapKey key) {
        live -= key.length();
    }

    boolean isEmpty() {
        return live == 0;
    }

    /** Whether less than half of it is live. */
    boolean isSparse() {
        return live < size() / 2;
    }
}
