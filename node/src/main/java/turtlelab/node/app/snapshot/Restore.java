package turtlelab.node.app.snapshot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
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
import turtlelab.node.consensus.log.FileLogDirectory;
import turtlelab.node.consensus.log.Wal;
import turtlelab.node.discovery.Bootstrap;
import turtlelab.node.discovery.BootstrapDecision;
import turtlelab.node.discovery.DataDir;
import turtlelab.node.discovery.Identity;
import turtlelab.node.discovery.RemoteCluster;
import turtlelab.node.discovery.UrlComparison;
import turtlelab.node.replica.wire.MembershipCodec;
import turtlelab.node.snapshot.Checksum;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.state.Restoration;
import turtlelab.node.storage.Mark;
import turtlelab.node.storage.Storage;

/**
 * A builder of a new cluster member's data dir from a snapshot. The member and the cluster get new IDs, so that they cannot be confused with the old ones. The directory is created atomically.
 */
final class Restore {
    private static final long FIRST_TERM = 1;

    private final RestoreFlags flags;

    Restore(RestoreFlags flags) {
        this.flags = flags;
    }

    /**
 * The member's identity, its initial revision, and warnings for the user.
 */
    record Restored(Identity identity, long revision, List<String> warnings) {}

    /**
 * Restores this snapshot.
 * @throws IOException with a user-facing message
 */
    Restored from(Path snapshot) throws IOException {
        var target = flags.dataDir();
        if (Files.exists(target)) {
            throw new IOException("data-dir \"" + target + "\" exists");
        }
        if (Files.exists(flags.walDir())) {
            throw new IOException("wal-dir \"" + flags.walDir() + "\" exists");
        }
        var identity = identity();
        var checksum = flags.skipHashCheck() ? Checksum.IGNORED : Checksum.REQUIRED;
        try (var file = SnapshotFile.open(snapshot, checksum)) {
            return new Restored(identity, make(target, file, identity), file.warnings());
        }
    }

    /**
 * Builds it under a unique temporary name, so that no existing folder has to be removed.
 */
    private long make(Path target, SnapshotFile file, Identity identity) throws IOException {
        var parent = Objects.requireNonNull(target.toAbsolutePath().getParent());
        Files.createDirectories(parent);
        var part = Files.createTempDirectory(parent, target.getFileName() + ".part-");
        try {
            var revision = fill(part, file, identity);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            sync(parent);
            return revision;
        } finally {
            remove(part);
        }
    }

    private Identity identity() throws IOException {
        var nobody = new UrlComparison(Optional::of);
        var bootstrap = new Bootstrap(RemoteCluster.NOBODY, nobody);
        return switch (bootstrap.decide(flags.bootstrap(), Optional.empty())) {
            case BootstrapDecision.Found(var identity) -> identity;
            case BootstrapDecision.Refused(var reason) -> throw new IOException(reason);
            case BootstrapDecision.Restart _, BootstrapDecision.Join _ ->
                    throw new IllegalStateException("a restored member must bootstrap a cluster");
        };
    }

    /**
 * The log starts after the state, as if truncated there: the snapshot's data is in no entry, so a member that joins later must get a snapshot.
 */
    private long fill(Path part, SnapshotFile file, Identity identity) throws IOException {
        try (var data = DataDir.open(part)) {
            var members = members(identity.founders());
            var begin = new LogPosition(identity.founders().size(), FIRST_TERM);
            var mark = new Mark(begin.index(), begin.term(), MembershipCodec.encode(members));
            long revision;
            try (var storage = Storage.open(data.member().resolve("state.mv"))) {
                var restoration = new Restoration(storage);
                try (var disk = new SyncAlong(storage::liveBytes, storage::sync)) {
                    ReadAhead.run(file::read, restoration, disk::keepUp);
                }
                revision =
                        restoration.finish(mark, flags.skippedRevisions(), flags.markCompacted());
            }
            try (var log = new Wal(FileLogDirectory.open(walIn(part)), Wal.SEGMENT_BYTES)) {
                log.restart(begin, new HardState(FIRST_TERM, MemberId.NONE, begin.index()));
            }
            data.identify(identity);
            return revision;
        }
    }

    /**
 * The WAL path, adjusted while the data dir still has its temporary name.
 */
    private Path walIn(Path part) {
        return flags.walDir().startsWith(flags.dataDir())
                ? part.resolve(flags.dataDir().relativize(flags.walDir()))
                : flags.walDir();
    }

    private static Membership members(List<Peer> founders) {
        var membership = Membership.EMPTY;
        for (var peer : founders) {
            membership =
                    membership.after(new MembershipChange.AddVoter(peer.id(), peer.peerUrls()));
        }
        return membership;
    }

    private static void sync(Path folder) throws IOException {
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static void remove(Path folder) throws IOException {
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
