package turtlelab.node.app.snapshot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.HardState;
import turtlelab.node.consensus.LogPosition;
import turtlelab.node.consensus.Membership;
import turtlelab.node.consensus.MembershipChange;
import turtlelab.node.consensus.Peer;
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.discovery.Bootstrap;
import turtlelab.node.discovery.BootstrapDecision;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.NodeIdentity;
import turtlelab.node.discovery.RemoteCluster;
import turtlelab.node.discovery.UrlComparison;
import turtlelab.node.replica.codec.MembershipCodec;
import turtlelab.node.snapshot.ChecksumPolicy;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.state.StateRestorer;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/**
 * A builder of a new cluster member's data dir from a snapshot. The member and the cluster get new
 * IDs, so that they cannot be confused with the old ones. The directory is created atomically.
 */
final class SnapshotRestorer {
    private static final long FIRST_TERM = 1;
    private static final String PART = ".part-";

    private final RestoreFlags flags;

    SnapshotRestorer(RestoreFlags flags) {
        this.flags = flags;
    }

    /**
     * A change of the snapshot's revision.
     *
     * @param marksCompacted whether all revisions up to the new one are compacted
     */
    record Bump(long revisions, boolean marksCompacted) {}

    /** The member's identity, its initial revision, and warnings for the user. */
    record Restored(NodeIdentity identity, long revision, List<String> warnings) {}

    /**
     * Restores this snapshot.
     *
     * @throws IOException with a user-facing message
     */
    Restored from(Path snapshot) throws IOException {
        var target = flags.dataDir();
        if (Files.exists(target) && !isEmpty(target)) {
            throw new IOException("data-dir \"" + target + "\" exists, and is not empty");
        }
        if (Files.exists(flags.walDir())) {
            throw new IOException("wal-dir \"" + flags.walDir() + "\" exists");
        }
        var identity = identity();
        var checksum = flags.skipHashCheck() ? ChecksumPolicy.IGNORED : ChecksumPolicy.REQUIRED;
        try (var source = SnapshotSource.of(snapshot);
                var file = SnapshotFile.open(source.file(), checksum)) {
            var warnings = new ArrayList<>(source.warnings());
            warnings.addAll(file.warnings());
            flags.warning().ifPresent(warnings::add);
            return new Restored(identity, make(target, file, identity), warnings);
        }
    }

    /** What an interrupted restore has left does not count. */
    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (var files = Files.list(folder)) {
            return files.allMatch(it -> String.valueOf(it.getFileName()).startsWith(PART));
        }
    }

    /**
     * Builds it under a unique temporary name. An existing directory stays: it may be a mount
     * point.
     */
    private long make(Path target, SnapshotFile file, NodeIdentity identity) throws IOException {
        boolean exists = Files.exists(target);
        var parent =
                exists ? target : Objects.requireNonNull(target.toAbsolutePath().getParent());
        Files.createDirectories(parent);
        var tempDir = Files.createTempDirectory(parent, exists ? PART : target.getFileName() + PART);
        try {
            var revision = fill(tempDir, walIn(tempDir), file, identity, flags.bump());
            if (exists) {
                moveContent(tempDir, target);
            } else {
                Files.move(tempDir, target, StandardCopyOption.ATOMIC_MOVE);
            }
            sync(parent);
            return revision;
        } finally {
            remove(tempDir);
        }
    }

    /** Moves {@code member} last, since a node takes that for a complete directory. */
    private static void moveContent(Path from, Path to) throws IOException {
        try (var files = Files.list(from)) {
            for (var file : files.sorted(Comparator.comparing(it -> it.endsWith("member")))
                    .toList()) {
                Files.move(file, to.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    private NodeIdentity identity() throws IOException {
        var comparison = new UrlComparison(Optional::of);
        var bootstrap = new Bootstrap(RemoteCluster.NONE, comparison);
        return switch (bootstrap.decide(flags.bootstrap(), Optional.empty())) {
            case BootstrapDecision.NewCluster(var identity) -> identity;
            case BootstrapDecision.Refused(var reason) -> throw new IOException(reason);
            case BootstrapDecision.Restart _, BootstrapDecision.Join _ ->
                throw new IllegalStateException("a restored member must bootstrap a cluster");
        };
    }

    /**
     * The log starts after the state, as if truncated there: the snapshot's data is in no entry, so
     * a member that joins later must get a snapshot.
     */
    static long fill(Path tempDir, Path wal, SnapshotFile file, NodeIdentity identity, Bump bump) throws IOException {
        try (var data = DataDir.open(tempDir)) {
            var members = members(identity.initialMembers());
            var begin = new LogPosition(identity.initialMembers().size(), FIRST_TERM);
            var metadata = new SnapshotMetadata(begin.index(), begin.term(), MembershipCodec.encode(members));
            long revision;
            try (var storage = Storage.open(data.member().resolve("state.mv"))) {
                var stateRestorer = new StateRestorer(storage);
                try (var disk = new BackgroundSync(storage::liveBytes, storage::sync)) {
                    SnapshotReadAhead.run(file::read, stateRestorer, disk::syncIfDue);
                }
                revision = stateRestorer.finish(metadata, bump.revisions(), bump.marksCompacted());
            }
            try (var log = new Wal(FileLogDirectory.open(wal), Wal.SEGMENT_BYTES)) {
                log.restart(begin, new HardState(FIRST_TERM, MemberId.NONE, begin.index()));
            }
            data.writeIdentity(identity);
            return revision;
        }
    }

    /** The WAL path, adjusted while the data dir still has its temporary name. */
    private Path walIn(Path tempDir) {
        return flags.walDir().startsWith(flags.dataDir())
                ? tempDir.resolve(flags.dataDir().relativize(flags.walDir()))
                : flags.walDir();
    }

    private static Membership members(List<Peer> peers) {
        var membership = Membership.EMPTY;
        for (var peer : peers) {
            membership = membership.after(new MembershipChange.AddVoter(peer.id(), peer.peerUrls()));
        }
        return membership;
    }

    static void sync(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    static void remove(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
