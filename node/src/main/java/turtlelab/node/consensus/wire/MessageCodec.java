package turtlelab.node.consensus.wire;

import java.nio.ByteBuffer;
import turtlelab.node.consensus.RaftMessage;

/**
 * A codec for Raft messages. Any input decodes to a message or throws {@link
 * MalformedMessageException}, and memory is allocated only for bytes that are present. Framing and
 * size limits are left to the transport.
 */
public final class MessageCodec {
    private static final MessageType[] TYPES = MessageType.values();

    private MessageCodec() {}

    /** The message in a buffer of its own, ready to be read. */
    public static ByteBuffer encode(RaftMessage message) {
        var out = new WireWriter(64 + MessageEncoder.bodySize(message));
        out.oneOf(MessageType.of(message))
                .member(message.from())
                .member(message.to())
                .longValue(message.term());
        MessageEncoder.body(out, message);
        return out.finish();
    }

    /**
     * Reads one message that fills the buffer's remaining bytes; the buffer itself stays untouched.
     */
    public static RaftMessage decode(ByteBuffer bytes) throws MalformedMessageException {
        var in = new WireReader(bytes);
        var type = in.oneOf(TYPES);
        var header = new MessageDecoder.Header(in.member(), in.member(), in.count());
        var message = MessageDecoder.body(type, header, in);
        in.end();
        return message;
    }
}
