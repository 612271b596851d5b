package turtlelab.labctl.fault.traffic;

import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;

/** The bytes of one HTTP/2 frame, which the relay collects before it delivers them. */
final class HeldFrame {
    private static final int TYPE_INDEX = 3;
    private static final int FLAGS_INDEX = 4;
    private static final int STREAM_INDEX = 5;

    private final ByteBuf bytes = Unpooled.buffer();

    /** Whether the readable bytes begin with a whole frame. */
    static boolean beginsWithFrame(ByteBuf bytes) {
        int payloadBytes = bytes.readableBytes() - FRAME_HEADER_LENGTH;
        return payloadBytes >= 0 && payloadBytes >= bytes.getUnsignedMedium(bytes.readerIndex());
    }

    void add(byte next) {
        bytes.writeByte(next);
    }

    int size() {
        return bytes.readableBytes();
    }

    boolean isComplete() {
        return beginsWithFrame(bytes);
    }

    int payloadLength() {
        return size() - FRAME_HEADER_LENGTH;
    }

    /** Whether its whole payload is data of a stream. Neither turtled nor etcd sends padding. */
    boolean canBeSplit() {
        return bytes.getByte(TYPE_INDEX) == Http2FrameTypes.DATA && payloadLength() > 0 && !flags().paddingPresent();
    }

    /** A DATA frame with a part of the payload. Only the last part can end the stream. */
    byte[] sliceData(int from, int to) {
        var part = Unpooled.buffer(FRAME_HEADER_LENGTH + to - from);
        var flags = to == payloadLength() ? flags() : new Http2Flags();
        Http2CodecUtil.writeFrameHeader(part, to - from, Http2FrameTypes.DATA, flags, bytes.getInt(STREAM_INDEX));
        return ByteBufUtil.getBytes(part.writeBytes(bytes, FRAME_HEADER_LENGTH + from, to - from));
    }

    byte[] toBytes() {
        return ByteBufUtil.getBytes(bytes);
    }

    private Http2Flags flags() {
        return new Http2Flags(bytes.getUnsignedByte(FLAGS_INDEX));
    }
}
