package turtlelab.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.charset.StandardCharsets;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.MemberId;
import turtlelab.node.base.UrlSet;

/**
 * The first frame of a connection: the cluster, sender and receiver IDs and the sender's peer URLs.
 * A member that has just joined knows no peers, and learns from it where to respond.
 */
record HandshakeRequest(int version, ClusterId cluster, MemberId sender, MemberId receiver, String urls) {
    static final int VERSION = 1;

    /** Bytes that no HTTP request and no TLS handshake begins with. */
    private static final byte[] MAGIC = {(byte) 0xa7, 'T', 'L', 'R', '1'};

    private static final int MAX_URL_BYTES = 4096;

    static byte[] magic() {
        return MAGIC.clone();
    }

    void write(ByteBuf out) {
        out.writeShort(version)
                .writeLong(cluster.value())
                .writeLong(sender.value())
                .writeLong(receiver.value());
        var bytes = urls.getBytes(StandardCharsets.UTF_8);
        out.writeShort(bytes.length).writeBytes(bytes);
    }

    /** Parses a frame's content; throws {@link CorruptedFrameException} if it is malformed. */
    static HandshakeRequest read(ByteBuf in) {
        if (in.readableBytes() < 28) {
            throw new CorruptedFrameException("the first frame is too short");
        }
        var version = in.readUnsignedShort();
        var cluster = new ClusterId(in.readLong());
        var sender = new MemberId(in.readLong());
        var receiver = new MemberId(in.readLong());
        var length = in.readUnsignedShort();
        if (length > MAX_URL_BYTES || length > in.readableBytes()) {
            throw new CorruptedFrameException("the first frame names too many URLs");
        }
        var urls = in.readCharSequence(length, StandardCharsets.UTF_8).toString();
        return new HandshakeRequest(version, cluster, sender, receiver, urls);
    }

    /** The sender's URLs; empty if they are absent or invalid. */
    UrlSet senderUrls() {
        try {
            return urls.isEmpty() ? UrlSet.EMPTY : UrlSet.parse(urls);
        } catch (IllegalArgumentException _) {
            return UrlSet.EMPTY;
        }
    }
}
