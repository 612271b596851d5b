package turtlelab.node.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import turtlelab.node.bolt.BoltWriter;
import turtlelab.node.snapshot.etcd.EtcdContent;
import turtlelab.node.storage.StateSnapshotReader;

/** A snapshot stream for clients: an etcd database in chunks, then its SHA-256. */
public final class SnapshotExport {
    /**
     * etcd sends 32 KiB, at which size its etcdctl spends most of its time on per-message overhead.
     */
    private static final int CHUNK_BYTES = 256 << 10;

    private final Receiver receiver;
    private final MessageDigest digest = ChecksumPolicy.sha256();
    private ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private long remaining;

    /** A consumer of chunks, which may retain them. */
    public interface Receiver {
        /**
         * Accepts the next chunk.
         *
         * @param remaining bytes of the database that are still to come
         */
        void accept(ByteBuffer chunk, long remaining) throws IOException;
    }

    private SnapshotExport(Receiver receiver, long size) {
        this.receiver = receiver;
        this.remaining = size;
    }

    /** Reads the snapshot twice, the second time at the receiver's pace. */
    public static void send(StateSnapshotReader snapshot, Receiver receiver) throws IOException {
        var database = new BoltWriter(new EtcdContent(snapshot));
        var export = new SnapshotExport(receiver, database.size());
        database.write(export::write);
        receiver.accept(ByteBuffer.wrap(export.digest.digest()), 0);
    }

    private void write(ByteBuffer pages) throws IOException {
        while (pages.hasRemaining()) {
            var count = Math.min(pages.remaining(), chunk.remaining());
            chunk.put(pages.slice(pages.position(), count));
            pages.position(pages.position() + count);
            remaining -= count;
            if (!chunk.hasRemaining() || remaining == 0) {
                digest.update(chunk.flip().duplicate());
                receiver.accept(chunk, remaining);
                chunk = ByteBuffer.allocate(CHUNK_BYTES);
            }
        }
    }
}
