package turtlelab.node.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotFormat;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * A snapshot saved by earlier builds: the stream that a leader sends, zero-padded to a whole block.
 */
record LegacySnapshot(SnapshotBytes snapshotBytes) implements SnapshotContent {
    @Override
    public SnapshotSummary check() throws IOException {
        var count = new CountingSink();
        read(count);
        return new SnapshotSummary(
                count.sum.getValue(), count.revision, count.entries, snapshotBytes.contentBytes(), List.of());
    }

    @Override
    public void read(StateSnapshotSink sink) throws IOException {
        var decoder = new StateSnapshotFormat.Decoder(sink);
        snapshotBytes.forEachChunk(chunk -> {
            if (!decoder.ended()) {
                decoder.write(chunk);
            }
        });
        if (!decoder.ended()) {
            throw new IOException("the state snapshot is damaged: it is incomplete");
        }
    }

    private static final class CountingSink implements StateSnapshotSink {
        private final CRC32 sum = new CRC32();
        private String table = "";
        private long entries;
        private long revision = KvStore.FIRST_REVISION;

        @Override
        public void header(SnapshotMetadata mark) {}

        @Override
        public void table(String name) {
            table = name;
            sum.update(Bytes.utf8(name).raw());
        }

        @Override
        public void entry(Bytes key, Bytes value) {
            entries++;
            sum.update(key.raw());
            sum.update(value.raw());
            revision = Math.max(revision, KvTables.revisionIn(table, key, value));
        }
    }
}
