package turtlelab.node.state.mvcc;

import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.corruption.RevisionSpan;
import turtlelab.node.state.mvcc.index.KeyHistory;
import turtlelab.node.state.mvcc.index.KeyIndex;
import turtlelab.node.state.mvcc.index.PackedRevision;

/**
 * A hasher of the store up to a revision. It covers every version that compaction keeps, with its
 * revision, in write order. That is also disk order, so each page is read once, and only the keys
 * of versions up to the compacted revision are decoded.
 */
final class KvHasher {
    private static final byte[] SEED = {'k', 'e', 'y'};

    private final KeyIndex index;
    private final RevisionTable revisionTable;

    KvHasher(KeyIndex index, RevisionTable revisionTable) {
        this.index = index;
        this.revisionTable = revisionTable;
    }

    /** The hash up to a revision, 0 for the newest, within the given bounds. */
    KvHash hash(long requested, KvReader.Window window) {
        var rejection = window.rejection(requested);
        if (rejection.isPresent()) {
            return new KvHash.Refused(rejection.get());
        }
        var revision = requested > 0 ? requested : window.revision();
        return new KvHash.Hashed(upTo(revision, window.compacted()), revision, window.compacted());
    }

    /**
     * etcd's hash. Of the versions up to the compacted revision, it covers only those that are
     * still current at the requested one, unless no key exists there.
     */
    KvHash etcdHash(long requested, KvReader.Window window, BiConsumer<Checksum, KvTables.Version> encoder) {
        var rejection = window.rejection(requested);
        if (rejection.isPresent()) {
            return new KvHash.Refused(rejection.get());
        }
        long revision = requested > 0 ? requested : window.revision();
        long currentAt = hasKeys(revision) ? revision : window.compacted();
        var sum = new CRC32C();
        sum.update(SEED);
        for (var cursor = revisionTable.cursor(); cursor.next() && cursor.main() <= revision; ) {
            long packed = cursor.packed();
            if (cursor.main() > window.compacted()
                    || (!PackedRevision.isDeletion(packed) && isKept(cursor, currentAt))) {
                encoder.accept(
                        sum,
                        new KvTables.Version(
                                packed,
                                RevisionTable.decode(packed, cursor.stored().asByteBuffer(), true)));
            }
        }
        return new KvHash.Hashed((int) sum.getValue(), revision, window.compacted());
    }

    private boolean hasKeys(long revision) {
        var zero = Bytes.wrap(new byte[1]);
        for (var cursor = index.in(new KeyRange(zero, zero)); cursor.next(); ) {
            long packed = cursor.history().at(revision);
            if (packed != KeyHistory.NONE && !PackedRevision.isDeletion(packed)) {
                return true;
            }
        }
        return false;
    }

    /** Reads every stored version. The caller must check for a concurrent compaction. */
    private int upTo(long revision, long compacted) {
        var sum = new CRC32C();
        sum.update(SEED); // As in etcd the sum of an empty store is not 0.
        for (var cursor = revisionTable.cursor(); cursor.next() && cursor.main() <= revision; ) {
            if (cursor.main() > compacted || isKept(cursor, compacted)) {
                add(cursor, sum);
            }
        }
        return (int) sum.getValue();
    }

    /** As {@link #upTo}, for one span. */
    RevisionSpan.Hash of(RevisionSpan span, long revision, long compacted) {
        var sum = new CRC32C();
        long read = 0;
        for (var cursor = revisionTable.cursorFrom(span.from()); cursor.next() && cursor.main() <= revision; ) {
            if (cursor.main() > compacted || isKept(cursor, compacted)) {
                if (read >= span.maxBytes()) {
                    return new RevisionSpan.Hash((int) sum.getValue(), cursor.packed(), compacted);
                }
                add(cursor, sum);
                read += cursor.stored().length() + RevisionSpan.VERSION_BYTES;
            }
        }
        return new RevisionSpan.Hash((int) sum.getValue(), 0, compacted);
    }

    private static void add(RevisionTable.Cursor cursor, CRC32C sum) {
        sum.update(ByteBuffer.allocate(Long.BYTES).putLong(cursor.packed()).flip());
        sum.update(cursor.stored().raw());
    }

    private boolean isKept(RevisionTable.Cursor cursor, long compacted) {
        var history = index.get(cursor.key());
        return history != null && history.keeps(cursor.packed(), compacted);
    }
}
