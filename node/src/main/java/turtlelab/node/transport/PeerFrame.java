package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;

/** A received frame: its kind and its content, which the receiver must release. */
record PeerFrame(Kind kind, ByteBuf content) {
    /** The type of a frame. */
    enum Kind {
        HELLO(0),
        GREETING(1),
        MESSAGE(2),
        /** Content comes back unchanged in a {@link #PONG}. */
        PING(3),
        PONG(4);

        private static final Kind[] ALL = values();

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }

        static Kind of(int code) {
            for (var kind : ALL) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new CorruptedFrameException("unknown frame kind " + code);
        }
    }
}
