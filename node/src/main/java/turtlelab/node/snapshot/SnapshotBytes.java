package turtlelab.node.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import turtlelab.node.base.Bytes;

/** The bytes of a snapshot file in any format. */
record SnapshotBytes(FileChannel channel, long size) {
    private static final int BLOCK = 512;
    private static final int CHUNK_BYTES = 1 << 18;

    /** A consumer of content chunks, which must not retain them. */
    interface ChunkConsumer {
        void accept(ByteBuffer bytes) throws IOException;
    }

    /** The content fills whole blocks, so the length shows this; etcdctl uses the same test. */
    boolean hasChecksum() {
        return size % BLOCK == ChecksumPolicy.BYTES;
    }

    long contentBytes() {
        return hasChecksum() ? size - ChecksumPolicy.BYTES : size;
    }

    /** Reads up to {@code count} bytes. */
    Bytes bytes(long from, int count) throws IOException {
        var bytes = ByteBuffer.allocate((int) Math.min(count, size - from));
        return Bytes.wrap(readFully(bytes, from).array());
    }

    void forEachChunk(ChunkConsumer action) throws IOException {
        var buffer = ByteBuffer.allocate(CHUNK_BYTES);
        for (long from = 0; from < contentBytes(); from += CHUNK_BYTES) {
            buffer.clear().limit((int) Math.min(CHUNK_BYTES, contentBytes() - from));
            action.accept(readFully(buffer, from));
        }
    }

    private ByteBuffer readFully(ByteBuffer buffer, long from) throws IOException {
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, from + buffer.position()) < 0) {
                throw new IOException("it became shorter while it was read");
            }
        }
        return buffer.flip();
    }
}
