package turtlelab.node.snapshot.etcd;

import static turtlelab.node.snapshot.etcd.ProtoValue.bytes;
import static turtlelab.node.snapshot.etcd.ProtoValue.field;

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
    static void write(StorageTable.Entries versions, long revision, BoltSink bucket) throws IOException {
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

    static ProtoValue message(Version version) {
        var it = version.keyValue();
        var stored = turtlelab.api.KeyValue.newBuilder().setKey(field(it.key()));
        if (!PackedRevision.isDeletion(version.packed())) {
            stored.setCreateRevision(it.createRevision())
                    .setModRevision(it.modRevision())
                    .setVersion(it.version())
                    .setValue(field(it.value()))
                    .setLease(it.lease());
        }
        return new ProtoValue(stored.build());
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
        var in = ProtoValue.parse(turtlelab.api.KeyValue.parser(), value, "a version of a key");
        var it = new KeyValue(
                bytes(in.getKey()),
                bytes(in.getValue()),
                in.getCreateRevision(),
                in.getModRevision(),
                in.getVersion(),
                in.getLease());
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
