package turtlelab.node.grpc.admission;

import io.netty.buffer.ByteBuf;

/**
 * A parser of one stream's gRPC message prefixes (flag and length) across frame boundaries. It
 * keeps no message data.
 */
final class MessageLengths {
    /** The result of {@link #read} when no message begins. */
    static final long NONE = -1;

    /** The length of a compressed message, whose decompressed size is unknown. */
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int FLAG_AND_LENGTH = 5;

    private int prefixSeen;
    private boolean compressed;
    private long length;
    private long remaining;

    /** Scans the next data; returns the length of the longest message that begins in it. */
    long read(ByteBuf data) {
        long longest = NONE;
        int at = data.readerIndex();
        while (at < data.writerIndex()) {
            if (remaining > 0) {
                long here = Math.min(remaining, data.writerIndex() - at);
                remaining -= here;
                at += (int) here;
            } else if (begins(data.getByte(at++))) {
                longest = Math.max(longest, compressed ? UNKNOWN : length);
            }
        }
        return longest;
    }

    /** Whether the current message has fully arrived. */
    boolean isComplete() {
        return remaining == 0 && prefixSeen == 0;
    }

    private boolean begins(byte next) {
        if (prefixSeen == 0) {
            compressed = next != 0;
            length = 0;
        } else {
            length = length << Byte.SIZE | Byte.toUnsignedInt(next);
        }
        prefixSeen++;
        if (prefixSeen < FLAG_AND_LENGTH) {
            return false;
        }
        prefixSeen = 0;
        remaining = length;
        return true;
    }
}
