package turtlelab.node.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.zip.CRC32C;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltFile;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.snapshot.etcd.EtcdImport;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * A snapshot in etcd's bbolt format.
 *
 * @param isBare whether it has no checksum, and so comes from a data dir
 */
record BoltSnapshot(BoltFile file, boolean isBare) implements SnapshotContent {
    private static final String MAY_LAG = "this is a member's database, not a snapshot: it ends at index %d of the log."
            + " If the member was killed or was behind, later writes are only in member/wal."
            + " To include them, start it and use `etcdctl snapshot save`";

    @Override
    public SnapshotSummary check() throws IOException {
        var content = new EtcdImport(StateSnapshotSink.DISCARD);
        var count = new CountingSink(content);
        walk(count);
        var warnings = new ArrayList<>(content.finish());
        if (isBare) {
            warnings.add(MAY_LAG.formatted(content.appliedIndex()));
        }
        return new SnapshotSummary(count.sum.getValue(), content.newestEntry(), count.entries, file.size(), warnings);
    }

    @Override
    public void read(StateSnapshotSink sink) throws IOException {
        var content = new EtcdImport(sink);
        walk(content);
        content.finish();
    }

    /** A file that etcd modified during the read may wrongly look intact or damaged. */
    private void walk(BoltSink sink) throws IOException {
        try {
            file.read(sink);
        } catch (CorruptBoltException boltException) {
            checkUnchanged();
            throw boltException;
        }
        checkUnchanged();
    }

    private void checkUnchanged() throws IOException {
        if (file.hasChanged()) {
            throw new IOException("it changed while it was read: stop its etcd, or use `etcdctl snapshot save`");
        }
    }

    /** A sink that hashes and counts entries as etcdctl does. */
    private static final class CountingSink implements BoltSink {
        private final BoltSink next;
        private final CRC32C sum = new CRC32C();
        private long entries;

        CountingSink(BoltSink next) {
            this.next = next;
        }

        @Override
        public void bucket(Bytes name) throws IOException {
            sum.update(name.raw());
            next.bucket(name);
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            entries++;
            sum.update(key.raw());
            sum.update(value.raw());
            next.entry(key, value);
        }
    }
}
