package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A revision in etcd's key encoding: the main revision, an underscore, the sub-revision, and {@code
 * t} for a tombstone.
 */
final class RevisionKey {
    private static final int BYTES = 2 * Long.BYTES + 1;
    private static final byte SEPARATOR = '_';
    private static final byte TOMBSTONE = 't';

    private RevisionKey() {}

    static Bytes of(long packed) {
        var key = ByteBuffer.allocate(BYTES + (PackedRevision.isDeletion(packed) ? 1 : 0));
        key.putLong(PackedRevision.mainOf(packed)).put(SEPARATOR).putLong(PackedRevision.subOf(packed));
        return Bytes.wrap((key.hasRemaining() ? key.put(TOMBSTONE) : key).array());
    }

    static long packed(Bytes key) throws IOException {
        var isDeletion = key.length() == BYTES + 1 && key.at(BYTES) == TOMBSTONE;
        if ((key.length() != BYTES && !isDeletion) || key.at(Long.BYTES) != SEPARATOR) {
            throw new CorruptBoltException(key + " is not a revision");
        }
        var main = key.asByteBuffer().getLong();
        var sub = key.asByteBuffer().getLong(Long.BYTES + 1);
        if (main < 0 || main > PackedRevision.MAX_MAIN || sub < 0 || sub > PackedRevision.MAX_SUB) {
            throw new IOException(
                    "it has sub-revision %d of revision %d; turtled supports up to sub-revision %d of revision %d"
                            .formatted(sub, main, PackedRevision.MAX_SUB, PackedRevision.MAX_MAIN));
        }
        return PackedRevision.revision(main, (int) sub, isDeletion);
    }
}
