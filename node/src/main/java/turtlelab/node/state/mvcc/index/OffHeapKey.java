package turtlelab.node.state.mvcc.index;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A key in an off-heap slab, which the garbage collector neither scans nor moves. It stays readable
 * while it is referenced.
 */
final class OffHeapKey {
    private final KeySlab slab;
    private final int from;
    private final int length;

    OffHeapKey(KeySlab slab, int from, int length) {
        this.slab = slab;
        this.from = from;
        this.length = length;
    }

    KeySlab slab() {
        return slab;
    }

    int length() {
        return length;
    }

    /** A copy in the heap. */
    byte[] bytes() {
        return prefix(length);
    }

    /** As {@link java.util.Arrays#compareUnsigned(byte[], byte[])}. */
    int compareTo(byte[] key) {
        var differs = mismatch(key);
        if (differs < 0) {
            return 0;
        }
        return differs == length || differs == key.length
                ? length - key.length
                : (at(differs) & 0xff) - (key[differs] & 0xff);
    }

    /** The shortest prefix of this key that sorts after the given smaller key. */
    byte[] prefixAfter(byte[] earlier) {
        return prefix(mismatch(earlier) + 1);
    }

    private byte[] prefix(int bytes) {
        var copy = new byte[bytes];
        MemorySegment.copy(slab.memory(), ValueLayout.JAVA_BYTE, from, copy, 0, bytes);
        return copy;
    }

    /** Where the two differ first, the shorter one's end included; -1 where they are equal. */
    private int mismatch(byte[] key) {
        var other = MemorySegment.ofArray(key);
        return (int) MemorySegment.mismatch(slab.memory(), from, (long) from + length, other, 0, key.length);
    }

    private byte at(int position) {
        return slab.memory().get(ValueLayout.JAVA_BYTE, (long) from + position);
    }
}
