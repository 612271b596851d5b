package turtlelab.node.consensus.wire;

import java.nio.ByteBuffer;
import turtlelab.node.consensus.Message;

/**
 * A codec for Raft messages. Any input decodes to a message or throws {@link MalformedMessage}, and memory is allocated only for bytes that are present. Framing and size limits are left to the transport.
 */
public final class MessageCodec {
    private MessageCodec() {}

    /** The message in a buffer of its own, ready to be read. */
    public static ByteBuffer encode(Message message) {
        var out = new WireWriter(64 + MessageWriting.bodySize(message));
        out.oneOf(MessageType.of(message))
                .member(message.from())
                .member(message.to())
                .longValue(message.term());
        MessageWriting.body(out, message);
        return out.finish();
    }

    /**
     * Reads one message that fills the buffer's remaining bytes; the buffer itself stays untouched.
     */
    public static Message decode(ByteBuffer bytes) throws MalformedMessage {
        var in = new WireReader(bytes);
        var type = in.oneOf(MessageType.values());
        var header = new MessageReading.Header(in.member(), in.member(), in.count());
        var message = MessageReading.body(type, header, in);
        in.end();
        return message;
    }
}
