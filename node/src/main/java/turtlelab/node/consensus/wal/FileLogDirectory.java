package turtlelab.node.consensus.wal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import turtlelab.node.base.DirectoryLock;
import turtlelab.node.base.DiskErrors;

/**
 * A directory of the real file system: mode 0700, files 0600, locked against a second process while
 * open.
 */
public final class FileLogDirectory implements LogDirectory {
    private static final int ZERO_BUFFER_BYTES = 1 << 20;
    private static final FileAttribute<Set<PosixFilePermission>> FILE_MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final FileAttribute<Set<PosixFilePermission>> DIRECTORY_MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path path;
    private final DirectoryLock lock;
    private final SegmentPreallocator spare;

    private FileLogDirectory(Path path, DirectoryLock lock) {
        this.path = path;
        this.lock = lock;
        this.spare = new SegmentPreallocator(path.resolve("spare" + SegmentName.TEMPORARY));
    }

    /**
     * Opens and locks the directory, creating it if needed.
     *
     * @throws IOException on an I/O error, or if another process holds the lock
     */
    public static FileLogDirectory open(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            Files.createDirectories(path, DIRECTORY_MODE);
            var parent = path.toAbsolutePath().getParent();
            if (parent != null) {
                syncDirectory(parent);
            }
        }
        var lock = DirectoryLock.tryAcquire(path);
        if (lock.isPresent()) {
            return new FileLogDirectory(path, lock.get());
        }
        throw new IOException("another turtled process is using \"%s\" and holds the file lock".formatted(path));
    }

    @Override
    public String name() {
        return path.toString();
    }

    @Override
    public List<String> list() throws IOException {
        try (var files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public LogFile create(String name, long size) throws IOException {
        var file = path.resolve(name);
        if (!spare.moveTo(file, size)) {
            writeZeros(file, size);
        }
        return open(name);
    }

    @Override
    public LogFile open(String name) throws IOException {
        var file = path.resolve(name);
        return new FileLogFile(file, openChannel(file, READ, WRITE));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(path.resolve(from), path.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(path.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        syncDirectory(path);
    }

    @Override
    public void prepare(long size) {
        spare.prepare(size);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            spare.close();
        }
    }

    /** Writes real zeros instead of a sparse file, so that blocks are allocated in advance. */
    static void writeZeros(Path file, long size) throws IOException {
        try (var channel = openChannel(file, CREATE, TRUNCATE_EXISTING, WRITE)) {
            var zeros = ByteBuffer.allocateDirect(ZERO_BUFFER_BYTES);
            for (long at = 0; at < size; ) {
                zeros.position(0).limit((int) Math.min(ZERO_BUFFER_BYTES, size - at));
                at += channel.write(zeros, at);
            }
            channel.force(true);
        } catch (IOException e) {
            throw DiskErrors.withFile(file, e);
        }
    }

    private static FileChannel openChannel(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), FILE_MODE);
    }

    private static void syncDirectory(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory, READ)) {
            channel.force(true);
        }
    }
}
