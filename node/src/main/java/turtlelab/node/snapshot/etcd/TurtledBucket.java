package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.CorruptBoltException;
import turtlelab.node.storage.StateSnapshotFormat;
import turtlelab.node.storage.StateSnapshotReader;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * The bucket for data that etcd's format cannot hold: a snapshot of the other tables in numbered
 * chunks, and the token revisions of {@link AuthBuckets}. The snapshot has its own checksum and
 * allows keys of any length.
 */
final class TurtledBucket {
    private static final Bytes LOGINS = Bytes.utf8("logins");

    /** With its key and the page header, a chunk fills eight pages. */
    private static final int CHUNK_BYTES = (32 << 10) - 40;

    private final StateSnapshotFormat.Decoder decoder;
    private Bytes logins = Bytes.EMPTY;
    private long chunks;

    /** Creates a reader that sends the bucket's tables to the sink. */
    TurtledBucket(StateSnapshotSink sink) {
        this.decoder = new StateSnapshotFormat.Decoder(sink);
    }

    static void write(StateSnapshotReader rest, Bytes logins, BoltSink bucket) throws IOException {
        var chunk = ByteBuffer.allocate(CHUNK_BYTES);
        for (long number = 0; rest.read(chunk.clear()) >= 0; number++) {
            bucket.entry(Bytes.of(number), Bytes.wrap(Arrays.copyOf(chunk.array(), chunk.position())));
        }
        bucket.entry(LOGINS, logins);
    }

    void read(Bytes key, Bytes value) throws IOException {
        if (key.equals(LOGINS)) {
            logins = value;
        } else if (key.equals(Bytes.of(chunks++)) && !decoder.ended()) {
            decoder.write(value.asByteBuffer());
        } else {
            throw new CorruptBoltException("turtled's own bucket has the unknown entry " + key);
        }
    }

    /**
     * Returns the token revisions for {@link AuthBuckets}; empty for a database without this
     * bucket.
     */
    Bytes finish() throws CorruptBoltException {
        if ((chunks > 0 || !logins.isEmpty()) && !decoder.ended()) {
            throw new CorruptBoltException("turtled's own bucket is incomplete");
        }
        return logins;
    }
}
