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
 * What etcd has no place for: an image of the other tables in numbered pieces, and what {@link
 * Auth} notes. The image has a checksum of its own, and takes keys of any length.
 */
final class OwnBucket {
    private static final Bytes LOGINS = Bytes.utf8("logins");

    /** With its key and the page's head a piece fills eight pages. */
    private static final int PIECE_BYTES = (32 << 10) - 40;

    private final ImageFormat.Decoder decoder;
    private Bytes logins = Bytes.EMPTY;
    private long pieces;

    /** Takes the bucket's entries, and tells the tables in them. */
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

    /** Gives what {@link Auth} had noted; empty for a database without this bucket. */
    Bytes finish() throws Damaged {
        if ((pieces > 0 || !logins.isEmpty()) && !decoder.ended()) {
            throw new Damaged("turtled's own bucket is not whole");
        }
        return logins;
    }
}
