package turtlelab.labctl.relay;

import java.nio.ByteBuffer;

/**
 * An incremental parser of the frames between two turtled peers that keeps the first bytes of each. A stream without their magic number, such as HTTP or TLS, is treated as one endless frame.
 */
final class Frames {

    private static final ByteBuffer MAGIC =
            ByteBuffer.wrap(new byte[] {(byte) 0xa7, 'T', 'L', 'R', '1'}).asReadOnlyBuffer();
    private static final int LONGEST = 16 << 20;
    private static final int LENGTH_AND_CHECKSUM = 8;
    private static final int MESSAGE = 2;

    private final ByteBuffer head = ByteBuffer.allocate(Head.LENGTH);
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

    /**
 * Consumes bytes up to the end of a frame; returns true if that frame was a Raft message.
 */
    boolean advance(ByteBuffer bytes) {
        if (part == Part.BETWEEN) {
            part = Part.LENGTH;
            seen = 0;
            size = Integer.BYTES;
        }
        while (bytes.hasRemaining() && part != Part.BETWEEN && part != Part.FOREIGN) {
            take(bytes);
            if (seen == size) {
                part = next();
            }
        }
        if (part == Part.FOREIGN) {
            bytes.position(bytes.limit());
        }
        return part == Part.BETWEEN
                && size > LENGTH_AND_CHECKSUM
                && head.get(LENGTH_AND_CHECKSUM) == MESSAGE;
    }

    private void take(ByteBuffer bytes) {
        int count = Math.min(bytes.remaining(), size - seen);
        if (seen < Head.LENGTH) {
            head.put(seen, bytes, bytes.position(), Math.min(count, Head.LENGTH - seen));
        }
        bytes.position(bytes.position() + count);
        seen += count;
    }

    private Part next() {
        if (part == Part.LENGTH) {
            int length = head.getInt(0);
            size = LENGTH_AND_CHECKSUM + length;
            return length < 1 || length > LONGEST ? Part.FOREIGN : Part.CONTENT;
        }
        boolean fits = part == Part.CONTENT || head.slice(0, size).equals(MAGIC);
        return fits ? Part.BETWEEN : Part.FOREIGN;
    }

    boolean isBetween() {
        return part == Part.BETWEEN;
    }

    boolean isForeign() {
        return part == Part.FOREIGN;
    }

    /**
 * The header of the message just completed.
 */
    Head head() {
        return Head.of(head);
    }

    /**
 * The size of the frame just completed.
 */
    int size() {
        return size;
    }
}
