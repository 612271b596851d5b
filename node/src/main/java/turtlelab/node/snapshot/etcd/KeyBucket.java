package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.state.mvcc.KeyValue;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.state.mvcc.KvTables.Version;
import turtlelab.node.state.mvcc.index.PackedRevision;
import turtlelab.node.storage.StateSnapshotSink;
import turtlelab.node.storage.StorageTable;

/**
 * The bucket of all key versions, by revision. etcd does not store its revision but uses that of
 * the last entry. If that is too low, a keyless entry is appended, which clients never see; {@code
 * etcdutl snapshot restore --bump-revision} does the same.
 */
final class KeyBucket {
    private static final int KEY = 1;
    private static final int CREATED = 2;
    private static final int MODIFIED = 3;
    private static final int VERSION = 4;
    private static final int VALUE = 5;
    private static final int LEASE = 6;

    private final StateSnapshotSink sink;
    private long last;

    /** Reads the bucket's entries into a table that the caller starts. */
    KeyBucket(StateSnapshotSink sink) {
        this.sink = sink;
    }

    /**
     * Fills the bucket.
     *
     * @param revision of the store, at least
     */
    static void write(StorageTable.Entries versions, long revision, BoltSink bucket)
            throws IOException {
        var newest = KvStore.FIRST_REVISION;
        while (versions.next()) {
            var version = Version.of(versions.key(), versions.value());
            newest = PackedRevision.mainOf(version.packed());
            bucket.entry(RevisionKey.of(version.packed()), message(version));
        }
        if (revision > newest) {
            bucket.entry(RevisionKey.of(PackedRevision.revision(revision, 0, true)), Bytes.EMPTY);
        }
    }

    private static ProtoRecord message(Version version) {
        var it = version.keyValue();
        var protoRecord = new ProtoRecord().with(KEY, it.key());
        return PackedRevision.isDeletion(version.packed())
                ? protoRecord
                : protoRecord
                        .with(CREATED, it.createRevision())
                        .with(MODIFIED, it.modRevision())
                        .with(VERSION, it.version())
                        .with(VALUE, it.value())
                        .with(LEASE, it.lease());
    }

    void read(Bytes key, Bytes value) throws IOException {
        var packed = RevisionKey.packed(key);
        if (packed >>> 1 <= last >>> 1) {
            throw new CorruptBoltException(
                    "revision " + PackedRevision.mainOf(packed) + " has a duplicate sub-revision");
        }
        last = packed;
        if (value.isEmpty()) {
            return;
        }
        var version = new Version(packed, keyValue(packed, value));
        if (!sink.equals(StateSnapshotSink.DISCARD)) { // saves a copy of all data during validation
            sink.entry(version.entryKey(), version.entryValue());
        }
    }

    /** The revision of the last entry; 0 without any. */
    long newest() {
        return PackedRevision.mainOf(last);
    }

    /**
     * Writes the store's metadata. A compaction may have removed the newest changes if they were
     * deletions; the store's revision is then the compacted one.
     */
    void finish(long compacted) {
        var revision = Math.max(KvStore.FIRST_REVISION, Math.max(newest(), compacted));
        sink.table(KvTables.META);
        sink.entry(KvTables.COMPACTED, Bytes.of(compacted));
        sink.entry(KvTables.REVISION, Bytes.of(revision));
    }

    private static KeyValue keyValue(long packed, Bytes value) throws IOException {
        var in = ProtoRecord.read(value, "a version of a key");
        var it =
                new KeyValue(
                        in.bytes(KEY),
                        in.bytes(VALUE),
                        in.number(CREATED),
                        in.number(MODIFIED),
                        in.number(VERSION),
                        in.number(LEASE));
        var main = PackedRevision.mainOf(packed);
        if (it.key().isEmpty() || !(PackedRevision.isDeletion(packed) || isPutAt(main, it))) {
            throw new CorruptBoltException("a change does not fit its revision " + main);
        }
        return it;
    }

    private static boolean isPutAt(long revision, KeyValue it) {
        return it.modRevision() == revision
                && it.createRevision() > 0
                && it.createRevision() <= revision
                && it.version() > 0;
    }
}
