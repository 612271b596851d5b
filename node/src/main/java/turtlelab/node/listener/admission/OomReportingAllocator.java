package turtlelab.node.listener.admission;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.function.Consumer;

/**
 * An allocator of socket buffers that reports when direct memory runs out. The JVM exits only on
 * heap exhaustion, so clients would otherwise see unexplained disconnects.
 */
public final class OomReportingAllocator extends AbstractByteBufAllocator {
    /** Chunks of 2 MiB; those of the default size would be half empty. */
    private static final int ORDER = 8;

    private final ByteBufAllocator buffers;
    private final Consumer<OutOfMemoryError> onExhausted;

    OomReportingAllocator(ByteBufAllocator buffers, Consumer<OutOfMemoryError> onExhausted) {
        super(true);
        this.buffers = buffers;
        this.onExhausted = onExhausted;
    }

    /**
     * Creates an allocator with its own pool.
     *
     * @param onExhausted called, possibly repeatedly, when direct memory runs out
     */
    public static OomReportingAllocator pooled(Consumer<OutOfMemoryError> onExhausted) {
        var pool = new PooledByteBufAllocator(
                true,
                PooledByteBufAllocator.defaultNumHeapArena(),
                PooledByteBufAllocator.defaultNumDirectArena(),
                PooledByteBufAllocator.defaultPageSize(),
                ORDER,
                PooledByteBufAllocator.defaultSmallCacheSize(),
                PooledByteBufAllocator.defaultNormalCacheSize(),
                PooledByteBufAllocator.defaultUseCacheForAllThreads());
        return new OomReportingAllocator(pool, onExhausted);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initial, int max) {
        try {
            return buffers.directBuffer(initial, max);
        } catch (OutOfMemoryError e) {
            onExhausted.accept(e);
            throw e;
        }
    }

    @Override
    protected ByteBuf newHeapBuffer(int initial, int max) {
        return buffers.heapBuffer(initial, max);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return buffers.isDirectBufferPooled();
    }
}
