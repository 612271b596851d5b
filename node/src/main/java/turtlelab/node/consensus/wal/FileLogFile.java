package turtlelab.node.consensus.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import turtlelab.node.base.DiskErrors;

/**
 * A log file on the real file system. An interrupt would close its FileChannel, so only the log
 * writer uses it, and that thread is never interrupted.
 */
final class FileLogFile implements LogFile {
    private static final int CHUNK_BYTES = 1 << 20;

    private final Path path;
    private final FileChannel channel;
    private final long size;

    FileLogFile(Path path, FileChannel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        this.size = channel.size();
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {

        try {
            for (long at = position; bytes.hasRemaining(); ) {
                at += channel.write(bytes, at);
            }
        } catch (IOException e) {
            throw DiskErrors.withFile(path, e);
        }
    }

    /** Reads in chunks: the JDK allocates a direct buffer as large as each read. */
    @Override
    public void read(long position, ByteBuffer into) throws IOException {
        int end = into.limit();
        int read = 0;
        for (long at = position; read >= 0 && into.position() < end; at += read) {
            into.limit(Math.min(end, into.position() + CHUNK_BYTES));
            read = channel.read(into, at);
        }
        into.limit(end);
    }

    /** Data only: the size does not change once the file is there. */
    @Override
    public void force() throws IOException {

        try {
            channel.force(false);
        } catch (IOException e) {
            throw DiskErrors.withFile(path, e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
