package turtlelab.node.app.snapshot;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.consensus.Peer;
import turtlelab.node.discovery.DataDirValidator;
import turtlelab.node.discovery.NodeIdentity;
import turtlelab.node.snapshot.ChecksumPolicy;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.snapshot.etcd.RestoredEtcdLog;

/**
 * An importer of a data dir that etcd's {@code snapshot restore} has written. The member keeps its
 * IDs, and etcd's files are kept in {@code member/etcd}.
 *
 * <p>The new directory is complete before it gets the name {@code member.imported}. The import is decided when
 * etcd's files move into it. After a crash before that moment, the next start imports anew. After a later one, it
 * repeats the remaining steps.
 */
public record EtcdDataDirImporter(Path data, Path wal) {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdDataDirImporter.class);

    /**
     * Does nothing unless the directory is etcd's.
     *
     * @throws IOException with the reason, if it cannot be imported; nothing was changed
     */
    public void run() throws IOException {
        if (Files.exists(kept())) {
            if (Files.exists(member())) {
                throw new IOException("an interrupted import has left " + imported() + ", and " + member()
                        + " was created since: move away the one that you do not want");
            }
            finish();
            return;
        }
        SnapshotRestorer.remove(imported()); // its source may have been replaced since it was built
        if (!Files.exists(database()) || Files.exists(member().resolve(DataDirValidator.STATE_FILE))) {
            return;
        }
        var segment = wal.resolve(RestoredEtcdLog.SEGMENT);
        if (!segments(wal).equals(List.of(segment))) {
            throw refusal(
                    segments(wal).isEmpty()
                            ? "there is no WAL in " + wal
                            : "etcd has run on it, and its WAL may hold later writes");
        }
        try (var channel = FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                throw refusal("another process is using it");
            }
            build(readIdentity(channel));
            move(member(), kept());
            finish();
        }
    }

    private NodeIdentity readIdentity(FileChannel segment) throws IOException {
        RestoredEtcdLog log;
        try {
            log = RestoredEtcdLog.read(new BufferedInputStream(Channels.newInputStream(segment)));
        } catch (IOException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
        var peers = log.members().stream()
                .map(it -> new Peer(it.id(), it.peerUrls(), false))
                .sorted(Comparator.comparing(Peer::id))
                .toList();
        return new NodeIdentity(log.cluster(), log.member(), log.name(), peers);
    }

    private void build(NodeIdentity identity) throws IOException {
        var work = data.resolve("member.importing");
        try (var file = SnapshotFile.open(database(), ChecksumPolicy.IGNORED)) {
            SnapshotRestorer.remove(work);
            long revision = SnapshotRestorer.fill(
                    work, work.resolve("member/wal"), file, identity, new SnapshotRestorer.Bump(0, false));
            SnapshotRestorer.sync(work.resolve("member"));
            move(work.resolve("member"), imported());
            LOG.info(
                    "imported etcd's restored data dir at revision {}; its files are kept in {}",
                    revision,
                    member().resolve("etcd"));
        } finally {
            SnapshotRestorer.remove(work);
        }
    }

    private void finish() throws IOException {

        if (!absolute(wal).equals(absolute(member().resolve("wal")))) {
            replaceOuterWal(kept());
        }
        SnapshotRestorer.remove(data.resolve("member.importing"));
        move(imported(), member());
    }

    /** The directory may be a mount point, so files are copied. Both WALs use the same names. */
    private void replaceOuterWal(Path kept) throws IOException {
        var inMember = absolute(member()).relativize(absolute(wal));
        if (!inMember.startsWith("..")) {
            copySegments(imported().resolve("wal"), imported().resolve(inMember));
            return;
        }
        var keptWal = kept.resolve("outer-wal");
        if (!Files.exists(keptWal)) {
            copySegments(wal, kept.resolve("outer-wal.part"));
            move(kept.resolve("outer-wal.part"), keptWal);
        }
        copySegments(imported().resolve("wal"), wal);
    }

    private static void copySegments(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (var old : segments(to)) {
            Files.delete(old);
        }
        for (var segment : segments(from)) {
            SnapshotRestorer.sync(Files.copy(segment, to.resolve(segment.getFileName())));
        }
        SnapshotRestorer.sync(to);
    }

    private static List<Path> segments(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(it -> it.toString().endsWith(".wal")).toList();
        }
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        SnapshotRestorer.sync(to.toAbsolutePath().resolveSibling(""));
        SnapshotRestorer.sync(from.toAbsolutePath().resolveSibling(""));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private IOException refusal(String reason) {
        return new IOException(("%s is the data dir of etcd itself, and %s: restore a snapshot of that etcd,"
                        + " or stop it and run `turtled snapshot restore %s --skip-hash-check --data-dir NEW`")
                .formatted(data, reason, database()));
    }

    private Path member() {
        return data.resolve("member");
    }

    private Path database() {
        return member().resolve("snap/db");
    }

    private Path kept() {
        return imported().resolve("etcd");
    }

    private Path imported() {
        return data.resolve("member.imported");
    }
}
