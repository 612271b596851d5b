package turtlelab.node.app.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.node.base.DirectoryLock;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.WalSummary;
import turtlelab.node.discovery.DataDirValidator;
import turtlelab.node.snapshot.SnapshotExport;
import turtlelab.node.snapshot.etcd.EtcdContent;
import turtlelab.node.storage.StateFileSummary;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;

/**
 * The snapshot file that an argument names: itself, or a temporary export of a stopped turtled's
 * data dir.
 */
record SnapshotSource(Path file, List<String> warnings, Optional<Path> temporary) implements Closeable {
    /** Takes a snapshot, a data dir, or the {@code member/snap/db} that etcd would have in it. */
    static SnapshotSource of(Path path) throws IOException {
        var state = memberFolder(path);
        if (state.isEmpty()) {
            return new SnapshotSource(path, List.of(), Optional.empty());
        }
        var work = Files.createTempDirectory("turtled-export");
        try {
            return export(state.get(), work);
        } catch (IOException | RuntimeException e) {
            SnapshotRestorer.remove(work);
            throw e;
        }
    }

    private static Optional<Path> memberFolder(Path path) {
        var folder = path.toAbsolutePath().normalize();
        if (folder.endsWith("snap/db")) {
            folder = folder.resolve("../..").normalize();
        } else if (folder.endsWith(DataDirValidator.STATE_FILE)) {
            folder = folder.resolveSibling("");
        }
        boolean isFile = Files.isRegularFile(path) && !path.endsWith(DataDirValidator.STATE_FILE);
        return Stream.of(folder.resolve("member"), folder)
                .filter(it -> !isFile && Files.isRegularFile(it.resolve(DataDirValidator.STATE_FILE)))
                .findFirst();
    }

    private static SnapshotSource export(Path member, Path work) throws IOException {
        var copy = work.resolve(DataDirValidator.STATE_FILE);
        Optional<WalSummary> log;
        try (var _ = lock(member)) {
            Files.copy(member.resolve(DataDirValidator.STATE_FILE), copy);
            log = inspect(member.resolve("wal"));
        }
        long applied = StateFileSummary.inspect(new DiskFolder(work), DataDirValidator.STATE_FILE)
                .metadata()
                .index();
        if (applied == 0) {
            throw new IOException(member + " holds no data yet");
        }
        var file = work.resolve("snapshot.db");
        try (var storage = open(copy);
                var snapshot = storage.snapshot(storage.metadata());
                var out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            SnapshotExport.send(snapshot, (chunk, _) -> {
                while (chunk.hasRemaining()) {
                    out.write(chunk);
                }
            });
        }
        Files.delete(copy);
        boolean isComplete = log.filter(it -> it.last().index() <= applied).isPresent();
        var warning = "%s: its state ends at index %d of the log, and later writes may be only in its WAL."
                + " To include them, start the member and use `etcdctl snapshot save`";
        return new SnapshotSource(
                file, isComplete ? List.of() : List.of(warning.formatted(member, applied)), Optional.of(work));
    }

    private static Storage open(Path copy) throws IOException {
        var storage = Storage.open(copy);
        EtcdContent.createMissingTables(storage);
        return storage;
    }

    /** A read-only copy has no process to keep out. */
    private static Closeable lock(Path member) throws IOException {
        if (!Files.isWritable(member.resolve("lock"))) {
            return () -> {};
        }
        return DirectoryLock.tryAcquire(member)
                .orElseThrow(() -> new IOException(
                        "a turtled runs on %s: stop it, or use `etcdctl snapshot save`".formatted(member)));
    }

    /** Empty if the WAL is elsewhere or damaged. */
    private static Optional<WalSummary> inspect(Path wal) {
        if (!Files.isDirectory(wal)) {
            return Optional.empty();
        }
        try (var directory = FileLogDirectory.open(wal)) {
            return WalSummary.inspect(directory);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        if (temporary.isPresent()) {
            SnapshotRestorer.remove(temporary.get());
        }
    }
}
