package turtlelab.node.storage;

import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;

/**
 * The last applied log position of the tables, and the membership at that position in the caller's
 * encoding. It is committed atomically with the data.
 */
public record SnapshotMetadata(long index, long term, Bytes membership) {
    /** The metadata of a storage without commits. */
    public static final SnapshotMetadata ORIGIN = new SnapshotMetadata(0, 0, Bytes.EMPTY);

    private static final int FIXED = 2 * Long.BYTES;

    Bytes encoded() {
        var buffer = ByteBuffer.allocate(FIXED + membership.length());
        buffer.putLong(index).putLong(term).put(membership.raw());
        return Bytes.wrap(buffer.array());
    }

    /** Accepts any input of at least {@value #FIXED} bytes. */
    static SnapshotMetadata decoded(Bytes encoded) {
        var buffer = encoded.asByteBuffer();
        var index = buffer.getLong();
        var term = buffer.getLong();
        var membership = new byte[buffer.remaining()];
        buffer.get(membership);
        return new SnapshotMetadata(index, term, Bytes.wrap(membership));
    }

    static boolean isDecodable(Bytes encoded) {
        return encoded.length() >= FIXED;
    }
}
