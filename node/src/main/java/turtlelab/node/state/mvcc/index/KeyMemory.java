package turtlelab.node.state.mvcc.index;

/**
 * The memory use of the key index, including deleted keys that are not yet compacted.
 *
 * @param heapBytes estimated heap use
 * @param offHeapBytes off-heap slabs for long keys
 */
public record KeyMemory(long heapBytes, long offHeapBytes) {
    /** Whether either amount exceeds its limit. */
    public boolean exceeds(KeyMemory limit) {
        return heapBytes > limit.heapBytes || offHeapBytes > limit.offHeapBytes;
    }

    public KeyMemory plusHeap(long bytes) {
        return new KeyMemory(heapBytes + bytes, offHeapBytes);
    }
}
