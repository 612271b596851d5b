package turtlelab.node.snapshot.etcd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltSink;
import turtlelab.node.bolt.Damaged;
import turtlelab.node.storage.ImageFormat;
import turtlelab.node.storage.ImageReader;
import turtlelab.node.storage.ImageSink;

/**
 * The bucket for data that etcd's format cannot hold: a snapshot of the other tables in numbered chunks, and the token revisions of {@link Auth}. The snapshot has its own checksum and allows keys of any length.
 */
final class OwnBucket {
    private static final Bytes LOGINS = Bytes.utf8("logins");

    /**
 * With its key and the page header, a chunk fills eight pages.
 */
    private static final int PIECE_BYTES = (32 << 10) - 40;

    private final ImageFormat.Decoder decoder;
    private Bytes logins = Bytes.EMPTY;
    private long pieces;

    /**
 * Creates a reader that sends the bucket's tables to the sink.
 */
    OwnBucket(ImageSink sink) {
        this.decoder = new ImageFormat.Decoder(sink);
    }

    static void write(ImageReader rest, Bytes logins, BoltSink bucket) throws IOException {
        var piece = ByteBuffer.allocate(PIECE_BYTES);
        for (long number = 0; rest.read(piece.clear()) >= 0; number++) {
            bucket.entry(
                    Bytes.of(number), Bytes.wrap(Arrays.copyOf(piece.array(), piece.position())));
        }
        bucket.entry(LOGINS, logins);
    }

    void take(Bytes key, Bytes value) throws IOException {
        if (key.equals(LOGINS)) {
            logins = value;
        } else if (key.equals(Bytes.of(pieces++)) && !decoder.ended()) {
            decoder.write(value.asByteBuffer());
        } else {
            throw new Damaged("turtled's own bucket has the unknown entry " + key);
        }
    }

    /**
 * Returns the token revisions for {@link Auth}; empty for a database without this bucket.
 */
    Bytes finish() throws Damaged {
        if ((pieces > 0 || !logins.isEmpty()) && !decoder.ended()) {
            throw new Damaged("turtled's own bucket is incomplete");
        }
        return logins;
    }
}
