package turtlelab.node.replica.maintenance;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;
import turtlelab.node.state.mvcc.index.KeyAllocator;

/**
 * An allocator of off-heap memory, limited by {@code -XX:MaxDirectMemorySize} (by default the heap
 * size). At the limit the JVM first runs a garbage collection, which frees unreachable segments.
 */
public final class DirectMemory implements KeyAllocator {
    @Override
    public @Nullable MemorySegment allocate(int bytes) {
        try {
            return Arena.ofAuto().allocate(bytes);
        } catch (OutOfMemoryError _) { // Only direct memory is exhausted; the keys can go on the heap
            // instead.
            return null;
        }
    }
}
