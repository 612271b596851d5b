package turtlelab.node.grpc.arrival;

import io.netty.buffer.ByteBufAllocator;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.front.room.RequestRoom;
import turtlelab.node.front.room.WatchedBuffers;
import turtlelab.node.grpc.RequestLimits;

/**
 * Who comes in, and into what.
 *
 * @param longest messages that announce more are refused for what they are, by others
 * @param streams calls that one connection may have open
 * @param buffers where it is read into
 */
public record Admission(RequestRoom room, int longest, int streams, ByteBufAllocator buffers) {
    private static final String NO_MORE =
            "there is no more memory outside the heap; a larger heap (TURTLED_HEAP) allows more of"
                    + " it, too";

    /**
     * As the limits are.
     *
     * @param fatal told when there is no memory for sockets
     */
    public static Admission of(RequestLimits limits, FatalHandler fatal) {
        return new Admission(
                new RequestRoom(limits.requestBytes(), limits.patience()),
                limits.maxMessageBytes(),
                limits.maxStreams() == 0 ? Integer.MAX_VALUE : limits.maxStreams(),
                WatchedBuffers.pooled(failure -> fatal.failed(NO_MORE, failure)));
    }
}
