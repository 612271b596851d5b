package turtlelab.node.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.DirectoryLock;

/** A node's data directory. It is accessible only to its owner, and locked while open. */
public final class DataDir implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDir.class);
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    private static final String NOT_FOR_ETCD = """
            This is the data dir of a turtled, which etcd cannot read: start turtled on it, run
            `etcdctl snapshot save FILE`, and then etcd's own `etcdctl snapshot restore FILE`.
            """;

    private final Path path;
    private final DirectoryLock lock;

    private DataDir(Path path, DirectoryLock lock) {
        this.path = path;
        this.lock = lock;
    }

    /** An exception for a directory that cannot be used, with a message for the user. */
    public static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1;

        UnusableException(String message) {
            super(message);
        }
    }

    /**
     * Creates the directory if needed, restricts it to its owner, and locks it.
     *
     * @throws UnusableException if another process uses it, it is a file, or it is etcd's
     */
    public static DataDir open(Path path) throws IOException {
        var member = path.resolve("member");
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new UnusableException("the data dir " + path + " is not a directory");
        }
        rejectEtcdDataDir(path, member);
        Files.createDirectories(member, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        Files.setPosixFilePermissions(path, OWNER_ONLY);
        Files.setPosixFilePermissions(member, OWNER_ONLY);
        var file = member.resolve("lock");
        var lock = DirectoryLock.tryAcquire(member);
        if (lock.isEmpty()) {
            throw new UnusableException(
                    "another process is using \"" + path + "\" and holds the file lock \"" + file + "\"");
        }

        return new DataDir(path, lock.get());
    }

    /** Rejects a data dir of etcd, before anything in it is changed. */
    private static void rejectEtcdDataDir(Path path, Path member) throws UnusableException {
        if (Files.exists(member.resolve("snap/db")) && !Files.exists(member.resolve("state.mv"))) {
            throw new UnusableException(path + " is the data dir of etcd itself: name another one");
        }
    }

    /**
     * etcd would treat this WAL as its own damaged one, which newer versions repair by truncating
     * it. A file where etcd expects a directory makes it fail first.
     */
    private static void keepEtcdOut(Path member) {
        try {
            Files.writeString(member.resolve("snap"), NOT_FOR_ETCD, StandardOpenOption.CREATE_NEW);
        } catch (IOException _) {
            // it is there, or the disk is full: the next start tries again
        }
    }

    public Path path() {
        return path;
    }

    /** The sub-directory for what the node writes, as in etcd. */
    public Path member() {
        return path.resolve("member");
    }

    /** The identity stored at the first start. */
    public Optional<NodeIdentity> identity() throws IOException {
        return IdentityFile.read(member().resolve("identity"));
    }

    /** Stores the node's permanent identity; durable on return. */
    public void writeIdentity(NodeIdentity identity) throws IOException {
        IdentityFile.write(member().resolve("identity"), identity);
        keepEtcdOut(member());
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    /** Stores the identity unless it is there already, and marks the directory as turtled's. */
    public void adopt(NodeIdentity identity) throws IOException {
        if (identity().equals(Optional.of(identity))) {
            warnOfChangedSnap();
            keepEtcdOut(member());
        } else {
            writeIdentity(identity);
        }
    }

    /**
     * Runbooks for etcd move or fill this folder. Versions without the marker had no last segment.
     */
    private void warnOfChangedSnap() {
        var snap = member().resolve("snap");
        if (Files.isDirectory(snap) || (Files.notExists(snap) && Files.exists(member().resolve("last-segment")))) {
            LOG.warn(
                    "{} was {}, which has no effect: turtled keeps its data in state.mv."
                            + " To purge or restore this member, replace all of {}",
                    snap,
                    Files.exists(snap) ? "replaced" : "moved away",
                    member());
        }
    }
}
