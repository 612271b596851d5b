package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** An encoder of the frames that {@link FrameDecoder} reads. */
final class FrameWriter {
    /** Length and checksum. */
    static final int HEADER_BYTES = 2 * Integer.BYTES;

    private FrameWriter() {}

    static ByteBuf frame(ByteBufAllocator allocator, PeerFrame.Kind kind, ByteBuffer content) {
        return frame(allocator, kind, content.remaining(), out -> out.writeBytes(content));
    }

    static ByteBuf frame(ByteBufAllocator allocator, PeerFrame.Kind kind, Consumer<ByteBuf> content) {
        return frame(allocator, kind, 64, content);
    }

    static ByteBuf handshake(ByteBufAllocator allocator, HandshakeRequest handshake) {
        var frame = frame(allocator, PeerFrame.Kind.HELLO, handshake::write);
        try {
            var magic = HandshakeRequest.magic();
            return allocator
                    .buffer(magic.length + frame.readableBytes())
                    .writeBytes(magic)
                    .writeBytes(frame);
        } finally {
            frame.release();
        }
    }

    static int checksum(ByteBuf bytes, int from, int length) {
        var crc = new CRC32C();
        for (var part : bytes.nioBuffers(from, length)) {
            crc.update(part);
        }
        return (int) crc.getValue();
    }

    private static ByteBuf frame(ByteBufAllocator allocator, PeerFrame.Kind kind, int size, Consumer<ByteBuf> content) {
        var out = allocator
                .buffer(HEADER_BYTES + 1 + size)
                .writeZero(HEADER_BYTES)
                .writeByte(kind.code());
        content.accept(out);
        var length = out.readableBytes() - HEADER_BYTES;
        out.setInt(0, length).setInt(Integer.BYTES, checksum(out, HEADER_BYTES, length));
        return out;
    }
}
