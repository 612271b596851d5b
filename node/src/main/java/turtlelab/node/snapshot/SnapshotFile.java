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
import turtlelab.node.storage.ImageFormat;
import turtlelab.node.storage.ImageSink;

/**
 * A file that can be restored: a snapshot of turtled or etcd, or the database of a stopped etcd. Opening validates all of it, so a damaged file is rejected before use.
 */
public final class SnapshotFile implements Closeable {
    private final Path path;
    private final FileChannel channel;
    private final Form form;
    private final Inventory inventory;

    private SnapshotFile(Path path, FileChannel channel, Form form) throws IOException {
        this.path = path;
        this.channel = channel;
        this.form = form;
        this.inventory = form.check();
    }

    /**
 * Thrown when a file is damaged or not a snapshot. The message is user-facing.
 */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    /**
 * Opens and fully validates a file.
 * @throws Refused if it is damaged
 */
    public static SnapshotFile open(Path path, Checksum checksum) throws IOException {
        var channel = channel(path);
        try {
            var source = new Source(channel, channel.size());
            var isImage = isImage(source.bytes(0, ForeignFile.FRONT));
            return checksum.checkDuring(
                    source, () -> new SnapshotFile(path, channel, form(source, isImage)));
        } catch (IOException e) {
            channel.close();
            throw refusal(path, e);
        }
    }

    public Inventory inventory() {
        return inventory;
    }

    /**
 * The warnings to show on restore.
 */
    public List<String> warnings() {
        return inventory.warnings().stream().map(it -> path + ": " + it).toList();
    }

    /**
 * Sends the state's tables to the sink.
 * @throws Refused if the file has changed since it was opened
 */
    public void read(ImageSink sink) throws IOException {
        try {
            form.read(sink);
        } catch (IOException e) {
            throw refusal(path, e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private static FileChannel channel(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            throw new Refused(
                    path
                            + " is a folder: name a snapshot, or the member/snap/db of a stopped"
                            + " etcd");
        }
        try {
            return FileChannel.open(path);
        } catch (NoSuchFileException _) {
            throw new Refused("stat " + path + ": no such file or directory");
        } catch (AccessDeniedException _) {
            throw new Refused("open " + path + ": permission denied");
        }
    }

    /**
 * False for a bbolt database; throws for any other format.
 */
    private static boolean isImage(Bytes front) throws IOException {
        if (!ImageFormat.beginsWith(front) && !BoltFile.beginsWith(front)) {
            throw new IOException(ForeignFile.what(front));
        }
        return ImageFormat.beginsWith(front);
    }

    private static Form form(Source source, boolean isImage) throws IOException {
        return isImage
                ? new ImageForm(source)
                : new DatabaseForm(BoltFile.open(source.channel()), !source.hasChecksum());
    }

    private static Refused refusal(Path path, IOException why) {
        return why instanceof Refused whole ? whole : new Refused(path + ": " + why.getMessage());
    }
}
