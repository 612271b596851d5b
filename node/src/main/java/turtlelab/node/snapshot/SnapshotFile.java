package turtlelab.node.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import turtlelab.node.base.Bytes;
import turtlelab.node.bolt.BoltFile;
import turtlelab.node.storage.StateSnapshotFormat;
import turtlelab.node.storage.StateSnapshotSink;

/**
 * A file that can be restored: a snapshot of turtled or etcd, or the database of a stopped etcd.
 * Opening validates all of it, so a damaged file is rejected before use.
 */
public final class SnapshotFile implements Closeable {
    private final Path path;
    private final FileChannel channel;
    private final SnapshotContent content;
    private final SnapshotSummary summary;

    private SnapshotFile(Path path, FileChannel channel, SnapshotContent content) throws IOException {
        this.path = path;
        this.channel = channel;
        this.content = content;
        this.summary = content.check();
    }

    /** Thrown when a file is damaged or not a snapshot. The message is user-facing. */
    public static final class InvalidSnapshotException extends IOException {
        private static final long serialVersionUID = 1;

        InvalidSnapshotException(String message) {
            super(message);
        }
    }

    /**
     * Opens and fully validates a file.
     *
     * @throws InvalidSnapshotException if it is damaged
     */
    public static SnapshotFile open(Path path, ChecksumPolicy checksum) throws IOException {
        var channel = channel(path);
        try {
            var snapshotBytes = new SnapshotBytes(channel, channel.size());
            var isLegacy = isLegacy(snapshotBytes.bytes(0, FileTypeDetector.HEADER_BYTES));
            return checksum.checkDuring(
                    snapshotBytes, () -> new SnapshotFile(path, channel, content(snapshotBytes, isLegacy)));
        } catch (IOException e) {
            channel.close();
            throw invalid(path, e);
        }
    }

    public SnapshotSummary summary() {
        return summary;
    }

    /** The warnings to show on restore. */
    public List<String> warnings() {
        return summary.warnings().stream().map(it -> path + ": " + it).toList();
    }

    /**
     * Sends the state's tables to the sink.
     *
     * @throws InvalidSnapshotException if the file has changed since it was opened
     */
    public void read(StateSnapshotSink sink) throws IOException {
        try {
            content.read(sink);
        } catch (IOException e) {
            throw invalid(path, e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static FileChannel channel(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            throw new InvalidSnapshotException(path
                    + " is a folder:"
                    + " name a snapshot, the member/snap/db of a stopped etcd, or the data dir of a stopped turtled");
        }
        try {
            return FileChannel.open(path);
        } catch (NoSuchFileException _) {
            throw new InvalidSnapshotException("stat " + path + ": no such file or directory");
        } catch (AccessDeniedException _) {
            throw new InvalidSnapshotException("open " + path + ": permission denied");
        }
    }

    /** False for a bbolt database; throws for any other format. */
    private static boolean isLegacy(Bytes header) throws IOException {
        if (!StateSnapshotFormat.beginsWith(header) && !BoltFile.hasMagic(header)) {
            throw new IOException(FileTypeDetector.describe(header));
        }
        return StateSnapshotFormat.beginsWith(header);
    }

    private static SnapshotContent content(SnapshotBytes snapshotBytes, boolean isLegacy) throws IOException {
        return isLegacy
                ? new LegacySnapshot(snapshotBytes)
                : new BoltSnapshot(BoltFile.open(snapshotBytes.channel()), !snapshotBytes.hasChecksum());
    }

    private static InvalidSnapshotException invalid(Path path, IOException cause) {
        return cause instanceof InvalidSnapshotException known
                ? known
                : new InvalidSnapshotException(path + ": " + cause.getMessage());
    }
}
