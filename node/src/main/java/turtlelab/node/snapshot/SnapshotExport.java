package turtlelab.node.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import turtlelab.node.bolt.BoltWriter;
import turtlelab.node.snapshot.etcd.EtcdContent;
import turtlelab.node.storage.ImageReader;

/**
 * A snapshot stream for clients: an etcd database in chunks, then its SHA-256.
 */
public final class SnapshotExport {
    /**
 * etcd sends 32 KiB, at which size its etcdctl spends most of its time on per-message overhead.
 */
    private static final int PIECE_BYTES = 256 << 10;

    private final Receiver receiver;
    private final MessageDigest digest = Checksum.sha256();
    private ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    private long remaining;

    /**
 * A consumer of chunks, which may retain them.
 */
    public interface Receiver {
        /**
 * Accepts the next chunk.
 * @param remaining bytes of the database that are still to come
 */
        void take(ByteBuffer piece, long remaining) throws IOException;
    }

    private SnapshotExport(Receiver receiver, long size) {
        this.receiver = receiver;
        this.remaining = size;
    }

    /**
 * Reads the snapshot twice, the second time at the receiver's pace.
 */
    public static void send(ImageReader image, Receiver receiver) throws IOException {
        var database = new BoltWriter(new EtcdContent(image));
        var export = new SnapshotExport(receiver, database.size());
        database.write(export::write);
        receiver.take(ByteBuffer.wrap(export.digest.digest()), 0);
    }

    private void write(ByteBuffer pages) throws IOException {
        while (pages.hasRemaining()) {
            var count = Math.min(pages.remaining(), piece.remaining());
            piece.put(pages.slice(pages.position(), count));
            pages.position(pages.position() + count);
            remaining -= count;
            if (!piece.hasRemaining() || remaining == 0) {
                digest.update(piece.flip().duplicate());
                receiver.take(piece, remaining);
                piece = ByteBuffer.allocate(PIECE_BYTES);
            }
        }
    }
}
