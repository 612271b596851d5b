package turtlelab.labctl.fault.relay;

import java.nio.ByteBuffer;

/**
 * An incremental parser of the frames between two turtled peers that keeps the first bytes of each.
 * A stream without their magic number, such as HTTP or TLS, is treated as one endless frame.
 */
final class FrameScanner {

    private static final ByteBuffer MAGIC =
            ByteBuffer.wrap(new byte[] {(byte) 0xa7, 'T', 'L', 'R', '1'}).asReadOnlyBuffer();
    private static final int MAX_FRAME_BYTES = 16 << 20;
    private static final int LENGTH_AND_CHECKSUM = 8;
    private static final int MESSAGE = 2;

    private final ByteBuffer header = ByteBuffer.allocate(PeerMessageHeader.LENGTH);
    private Part part = Part.MAGIC;
    private int seen;
    private int size = MAGIC.capacity();

    private enum Part {
        MAGIC,
        LENGTH,
        CONTENT,
        BETWEEN,
        FOREIGN
    }

    /** Consumes bytes up to the end of a frame; returns true if that frame was a Raft message. */
    boolean advance(ByteBuffer bytes) {
        if (part == Part.BETWEEN) {
            part = Part.LENGTH;
            seen = 0;
            size = Integer.BYTES;
        }
        while (bytes.hasRemaining() && part != Part.BETWEEN && part != Part.FOREIGN) {
            consume(bytes);
            if (seen == size) {
                part = next();
            }
        }
        if (part == Part.FOREIGN) {
            bytes.position(bytes.limit());
        }
        return part == Part.BETWEEN && size > LENGTH_AND_CHECKSUM && header.get(LENGTH_AND_CHECKSUM) == MESSAGE;
    }

    private void consume(ByteBuffer bytes) {
        int count = Math.min(bytes.remaining(), size - seen);
        if (seen < PeerMessageHeader.LENGTH) {
            header.put(seen, bytes, bytes.position(), Math.min(count, PeerMessageHeader.LENGTH - seen));
        }
        bytes.position(bytes.position() + count);
        seen += count;
    }

    private Part next() {
        if (part == Part.LENGTH) {
            int length = header.getInt(0);
            size = LENGTH_AND_CHECKSUM + length;
            return length < 1 || length > MAX_FRAME_BYTES ? Part.FOREIGN : Part.CONTENT;
        }
        boolean valid = part == Part.CONTENT || header.slice(0, size).equals(MAGIC);
        return valid ? Part.BETWEEN : Part.FOREIGN;
    }

    boolean isAtBoundary() {
        return part == Part.BETWEEN;
    }

    boolean isOtherProtocol() {
        return part == Part.FOREIGN;
    }

    /** The header of the message just completed. */
    PeerMessageHeader header() {
        return PeerMessageHeader.of(header);
    }

    /** The size of the frame just completed. */
    int size() {
        return size;
    }
}
