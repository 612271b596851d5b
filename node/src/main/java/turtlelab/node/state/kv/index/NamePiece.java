package turtlelab.node.state.kv.index;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * An append-only block of memory for keys. Nothing is overwritten, since readers may still use a key that the index has dropped. Only the apply thread uses its counters.
 */
final class NamePiece {
    private final MemorySegment memory;
    private int used;
    private int live;

    NamePiece(MemorySegment memory) {
        this.memory = memory;
    }

    MemorySegment memory() {
        return memory;
    }

    int size() {
        return (int) memory.byteSize();
    }

    boolean hasRoom(int bytes) {
        return size() - used >= bytes;
    }

    LongName add(byte[] name) {
        MemorySegment.copy(name, 0, memory, ValueLayout.JAVA_BYTE, used, name.length);
        var added = new LongName(this, used, name.length);
        used += name.length;
        live += name.length;
        return added;
    }

    /**
 * Counts one more reference to a key.
 */
    void share(LongName name) {
        live += name.length();
    }

    void forget(LongName name) {
        live -= name.length();
    }

    boolean isEmpty() {
        return live == 0;
    }

    /**
 * Whether less than half of it is live.
 */
    boolean isSparse() {
        return live < size() / 2;
    }
}
