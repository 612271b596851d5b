package turtlelab.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.ByteMutator;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.EntryKind;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.RaftEntry;
import turtlelab.node.consensus.RaftMessage;
import turtlelab.node.consensus.wire.MalformedMessageException;
import turtlelab.node.consensus.wire.MessageCodec;

final class FrameDecoderTest {
    @Test
    void framesAreCutOutOfAStreamThatComesInSingleBytes() {
        var stream = new EmbeddedChannel(FrameDecoder.forInbound());
        stream.writeInbound(Unpooled.wrappedBuffer(HandshakeRequest.magic()));
        var bytes = Unpooled.wrappedBuffer(frame("one"), frame("three"));
        while (bytes.isReadable()) {
            stream.writeInbound(bytes.readBytes(1));
        }
        assertThat(text(stream.readInbound())).isEqualTo("one");
        assertThat(text(stream.readInbound())).isEqualTo("three");
    }

    @Test
    void everyFlippedBitIsSeen() {
        var good = frame("content");
        for (int bit = 0; bit < good.readableBytes() * 8; bit++) {
            var bad = good.copy();
            bad.setByte(bit / 8, bad.getByte(bit / 8) ^ 1 << bit % 8);
            var stream = new EmbeddedChannel(FrameDecoder.forOutbound());
            try {
                stream.writeInbound(bad);
            } catch (DecoderException _) {
                continue;
            }
            assertThat(stream.<Object>readInbound()).as("bit %d", bit).isNull();
        }
    }

    @Test
    void aLengthOutOfBoundsEndsTheStreamBeforeBuffering() {
        for (int length : new int[] {0, -1, FrameDecoder.MAX_FRAME_BYTES + 1, Integer.MAX_VALUE}) {
            var stream = new EmbeddedChannel(FrameDecoder.forOutbound());
            var head = Unpooled.buffer().writeInt(length).writeInt(0);
            assertThatThrownBy(() -> stream.writeInbound(head)).hasMessageContaining("frame of " + length + " bytes");
        }
    }

    @Test
    void wrongMagicBytesAreRejected() {
        var stream = new EmbeddedChannel(FrameDecoder.forInbound());
        assertThatThrownBy(() -> stream.writeInbound(Unpooled.copyInt(1, 2, 3)))
                .hasMessageContaining("not a peer stream");
    }

    private static ByteBuf frame(String text) {
        var content = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        return FrameWriter.frame(UnpooledByteBufAllocator.DEFAULT, PeerFrame.Kind.MESSAGE, content);
    }

    private static String text(PeerFrame frame) {
        return frame.content().toString(StandardCharsets.UTF_8);
    }

    /** The checksum is right, so the damage reaches the handshake and message parsers. */
    @Test
    void damagedContentIsDecodedOrEndsTheStream() {
        var hello = new HandshakeRequest(
                HandshakeRequest.VERSION, new ClusterId(1), new MemberId(2), new MemberId(3), "http://a:2380");
        var frame = FrameWriter.handshake(UnpooledByteBufAllocator.DEFAULT, hello)
                .skipBytes(HandshakeRequest.magic().length + FrameWriter.HEADER_BYTES + 1);
        var entry = new RaftEntry(8, 3, EntryKind.COMMAND, Bytes.utf8("put"));
        var append = MessageCodec.encode(new RaftMessage.AppendEntries(
                new MemberId(2), new MemberId(3), 3, new LogPosition(7, 3), List.of(entry), 6));
        ByteMutator.fuzz(
                List.of(ByteBufUtil.getBytes(frame)),
                2_000,
                bytes ->
                        decodes(bytes, content -> HandshakeRequest.read(content).senderUrls()));
        ByteMutator.fuzz(
                List.of(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(append))),
                2_000,
                bytes -> decodes(bytes, content -> MessageCodec.decode(content.nioBuffer())));
    }

    private interface ContentParser {
        Object parse(ByteBuf content) throws MalformedMessageException;
    }

    private static boolean decodes(byte[] content, ContentParser parser) {
        var stream = new EmbeddedChannel(FrameDecoder.forOutbound());
        stream.writeInbound(
                FrameWriter.frame(UnpooledByteBufAllocator.DEFAULT, PeerFrame.Kind.MESSAGE, ByteBuffer.wrap(content)));
        var frame = stream.<PeerFrame>readInbound();
        try {
            var _ = parser.parse(frame.content());
            return true;
        } catch (DecoderException | MalformedMessageException _) {
            return false;
        } finally {
            frame.content().release();
        }
    }
}
