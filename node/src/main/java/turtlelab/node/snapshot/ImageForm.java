package turtlelab.node.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.kv.KvStore;
import turtlelab.node.state.kv.KvTables;
import turtlelab.node.storage.ImageFormat;
import turtlelab.node.storage.ImageSink;
import turtlelab.node.storage.Mark;

/**
 * A snapshot saved by earlier builds: the stream that a leader sends, zero-padded to a whole block.
 */
record ImageForm(Source source) implements Form {
    @Override
    public Inventory check() throws IOException {
        var count = new Count();
        read(count);
        return new Inventory(
                count.sum.getValue(),
                count.revision,
                count.entries,
                source.contentBytes(),
                List.of());
    }

    @Override
    public void read(ImageSink sink) throws IOException {
        var decoder = new ImageFormat.Decoder(sink);
        source.forEachPiece(
                piece -> {
                    if (!decoder.ended()) {
                        decoder.write(piece);
                    }
                });
        if (!decoder.ended()) {
            throw new IOException("the state snapshot is damaged: it is incomplete");
        }
    }

    private static final class Count implements ImageSink {
        private final CRC32 sum = new CRC32();
        private String table = "";
        private long entries;
        private long revision = KvStore.FIRST_REVISION;

        @Override
        public void header(Mark mark) {}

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
