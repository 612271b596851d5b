package turtlelab.labctl.fault.traffic;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Collection;

/** A decoder of both directions of one connection. Its reads throw an unchecked exception if it cannot follow. */
interface ProtocolDecoder {
    int MAX_HEADER_BYTES = 64 << 10;

    void readFromClient(byte[] bytes);

    void readFromNode(byte[] bytes);

    /** The calls that have not ended. */
    Collection<CallDecoder> calls();

    /** Whether the node's next bytes belong to a member list that {@link MemberListRewriter} can change. */
    default boolean awaitsMemberList() {
        return false;
    }

    /** Whether the node's next byte begins an HTTP/2 frame. */
    default boolean awaitsFrame() {
        return false;
    }

    /** The memory that it holds apart from its calls. */
    long retainedBytes();

    /** A channel that runs one of Netty's decoders on heap buffers, so that it can be dropped without being closed. */
    static EmbeddedChannel embed(ChannelHandler decoder) {
        var channel = new EmbeddedChannel(decoder);
        channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        return channel;
    }
}
