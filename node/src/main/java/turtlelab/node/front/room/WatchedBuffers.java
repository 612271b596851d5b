package turtlelab.node.front.room;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.function.Consumer;

/**
 * An allocator of socket buffers that reports when direct memory runs out. The JVM exits only on heap exhaustion, so clients would otherwise see unexplained disconnects.
 */
public final class WatchedBuffers extends AbstractByteBufAllocator {
    /**
 * Chunks of 2 MiB; those of the default size would be half empty.
 */
    private static final int ORDER = 8;

    private final ByteBufAllocator buffers;
    private final Consumer<OutOfMemoryError> end;

    WatchedBuffers(ByteBufAllocator buffers, Consumer<OutOfMemoryError> end) {
        super(true);
        this.buffers = buffers;
        this.end = end;
    }

    /**
 * Creates an allocator with its own pool.
 * @param end called, possibly repeatedly, when direct memory runs out
 */
    public static WatchedBuffers pooled(Consumer<OutOfMemoryError> end) {
        var pool =
                new PooledByteBufAllocator(
                        true,
                        PooledByteBufAllocator.defaultNumHeapArena(),
                        PooledByteBufAllocator.defaultNumDirectArena(),
                        PooledByteBufAllocator.defaultPageSize(),
                        ORDER,
                        PooledByteBufAllocator.defaultSmallCacheSize(),
                        PooledByteBufAllocator.defaultNormalCacheSize(),
                        PooledByteBufAllocator.defaultUseCacheForAllThreads());
        return new WatchedBuffers(pool, end);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initial, int most) {
        try {
            return buffers.directBuffer(initial, most);
        } catch (OutOfMemoryError e) {
            end.accept(e);
            throw e;
        }
    }

    @Override
    protected ByteBuf newHeapBuffer(int initial, int most) {
        return buffers.heapBuffer(initial, most);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return buffers.isDirectBufferPooled();
    }
}
