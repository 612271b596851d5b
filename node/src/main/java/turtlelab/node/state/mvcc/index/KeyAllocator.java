package turtlelab.node.state.mvcc.index;

import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/** An allocator of slabs for long keys. Slabs are not returned; they are freed once unreachable. */
@FunctionalInterface
public interface KeyAllocator {
    /** Allocates nothing, so all keys stay on the heap. */
    KeyAllocator HEAP = _ -> null;

    /** A new slab of that size, usable from any thread; null if memory is exhausted. */
    @Nullable
    MemorySegment allocate(int bytes);
}
