package turtlelab.node.grpc.arrival;

import io.netty.buffer.ByteBufAllocator;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.front.room.RequestRoom;
import turtlelab.node.front.room.WatchedBuffers;
import turtlelab.node.grpc.RequestLimits;

/**
 * The limits and memory for incoming requests.
 * @param longest the maximum message size; larger messages are rejected elsewhere
 * @param streams calls that one connection may have open
 * @param buffers the allocator of socket buffers
 */
public record Admission(RequestRoom room, int longest, int streams, ByteBufAllocator buffers) {
    private static final String NO_MORE =
            "out of direct memory; its limit grows with the heap, so increase TURTLED_HEAP";

    /**
 * Derives the configuration from the limits.
 * @param fatal called when socket buffers run out
 */
    public static Admission of(RequestLimits limits, FatalHandler fatal) {
        return new Admission(
                new RequestRoom(limits.requestBytes(), limits.patience()),
                limits.maxMessageBytes(),
                limits.maxStreams() == 0 ? Integer.MAX_VALUE : limits.maxStreams(),
                WatchedBuffers.pooled(failure -> fatal.failed(NO_MORE, failure)));
    }
}
