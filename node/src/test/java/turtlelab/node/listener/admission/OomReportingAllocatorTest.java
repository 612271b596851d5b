package turtlelab.node.listener.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class OomReportingAllocatorTest {
    private final OutOfMemoryError noMore = new OutOfMemoryError("Cannot reserve");

    @Test
    void directMemoryExhaustionIsReported() {
        var told = new ArrayList<Throwable>();
        var buffers = new OomReportingAllocator(new ExhaustedAllocator(), told::add);
        assertThatThrownBy(() -> buffers.ioBuffer(100)).isSameAs(noMore);
        assertThat(told).containsExactly(noMore);
        buffers.heapBuffer(100).release();
        assertThat(told).hasSize(1);
    }

    private final class ExhaustedAllocator extends AbstractByteBufAllocator {
        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }

        @Override
        protected ByteBuf newHeapBuffer(int initial, int max) {
            return Unpooled.buffer(initial, max);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initial, int max) {
            throw noMore;
        }
    }
}
