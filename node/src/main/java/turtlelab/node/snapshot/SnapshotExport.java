package turtlelab.node.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import turtlelab.node.bolt.BoltWriter;
import turtlelab.node.snapshot.etcd.EtcdContent;
import turtlelab.node.storage.ImageReader;

/** An image as it goes to clients: a database of etcd in pieces, then the SHA-256 of them all. */
public final class SnapshotExport {
    /** etcd sends 32 KiB, with which its etcdctl spends more time on messages than on bytes. */
    private static final int PIECE_BYTES = 256 << 10;

    private final Receiver receiver;
    private final MessageDigest digest = Checksum.sha256();
    private ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    private long remaining;

    /** Who gets the pieces, and may keep them. */
    public interface Receiver {
        /**
         * Takes the next one.
         *
         * @param remaining bytes of the database that are still to come
         */
        void take(ByteBuffer piece, long remaining) throws IOException;
    }

    private SnapshotExport(Receiver receiver, long size) {
        this.receiver = receiver;
        this.remaining = size;
    }

    /** Reads the image twice, the second time only as fast as the receiver takes. */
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
