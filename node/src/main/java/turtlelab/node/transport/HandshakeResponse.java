package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;

/**
 * The response to a {@link HandshakeRequest}: whether the connection is accepted, and the
 * responder's IDs.
 */
record HandshakeResponse(Status status, ClusterId cluster, MemberId self) {
    /** Whether the connection is accepted, and if not, why. */
    enum Status {
        ACCEPTED(0),
        OTHER_CLUSTER(1),
        OTHER_MEMBER(2),
        OTHER_VERSION(3),
        REMOVED(4);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        static Status of(int code) {
            for (var status : values()) {
                if (status.code == code) {
                    return status;
                }
            }
            throw new CorruptedFrameException("unknown handshake status " + code);
        }
    }

    void write(ByteBuf out) {
        out.writeByte(status.code).writeLong(cluster.value()).writeLong(self.value());
    }

    static HandshakeResponse read(ByteBuf in) {
        if (in.readableBytes() < 17) {
            throw new CorruptedFrameException("the handshake response is too short");
        }
        return new HandshakeResponse(
                Status.of(in.readUnsignedByte()), new ClusterId(in.readLong()), new MemberId(in.readLong()));
    }
}
