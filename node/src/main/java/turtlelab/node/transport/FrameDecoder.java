package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;

/**
 * A decoder that splits a byte stream into {@link PeerFrame}s and validates them: magic once, then
 * per frame its length (4 bytes), CRC32C (4 bytes) of what follows, kind (1 byte) and content. The
 * length is checked before anything is buffered for it. Invalid input closes the connection.
 */
final class FrameDecoder extends ByteToMessageDecoder {
    /** Several times the largest entry batch or snapshot chunk. */
    static final int MAX_FRAME_BYTES = 16 << 20;

    private final boolean expectsMagic;
    private boolean begun;

    /** For incoming connections. */
    static FrameDecoder forInbound() {
        return new FrameDecoder(true);
    }

    /** For outgoing connections. */
    static FrameDecoder forOutbound() {
        return new FrameDecoder(false);
    }

    private FrameDecoder(boolean expectsMagic) {
        this.expectsMagic = expectsMagic;
        setCumulator(MERGE_CUMULATOR);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (expectsMagic && !begun && !readMagic(in)) {
            return;
        }
        begun = true;
        if (in.readableBytes() < FrameWriter.HEADER_BYTES) {
            return;
        }
        var length = in.getInt(in.readerIndex());
        if (length < 1 || length > MAX_FRAME_BYTES) {
            throw new CorruptedFrameException("frame of " + length + " bytes");
        }
        if (in.readableBytes() >= FrameWriter.HEADER_BYTES + length) {
            out.add(frame(in.skipBytes(Integer.BYTES), length));
        }
    }

    private static boolean readMagic(ByteBuf in) {
        var magic = HandshakeRequest.magic();
        if (in.readableBytes() < magic.length) {
            return false;
        }
        for (var expected : magic) {
            if (in.readByte() != expected) {
                throw new CorruptedFrameException("not a peer stream: wrong magic bytes");
            }
        }
        return true;
    }

    private static PeerFrame frame(ByteBuf in, int length) {
        var crc = in.readInt();
        if (crc != FrameWriter.checksum(in, in.readerIndex(), length)) {
            throw new CorruptedFrameException("frame checksum mismatch");
        }
        var kind = PeerFrame.Kind.of(in.readUnsignedByte());
        return new PeerFrame(kind, in.readRetainedSlice(length - 1));
    }
}
