package turtlelab.node.app.snapshot;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import turtlelab.node.grpc.EtcdError;
import turtlelab.node.snapshot.ChecksumPolicy;
import turtlelab.node.snapshot.SnapshotFile;
import turtlelab.node.snapshot.etcd.EtcdHash;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.StateRestorer;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.storage.Storage;

/**
 * The commands {@code turtled snapshot status FILE} and {@code turtled snapshot restore FILE
 * [flags]}. They are in the node, since only it knows the data dir and snapshot formats; {@code
 * labctl ctl snapshot} runs them.
 */
public final class NodeSnapshotCommand {
    private static final int FAILED = 1;
    private static final int BAD_USAGE = 2;
    private static final String USAGE = """
            Usage: turtled snapshot status FILE
                   turtled snapshot hashkv FILE [REVISION]
              turtled snapshot restore FILE [flags]

            FILE is a snapshot of turtled or of etcd, or the member/snap/db of a stopped
            etcd, or the data dir of a stopped turtled.

            status prints what the file holds, as one line of JSON. restore makes the data dir of
            one member of a new cluster out of it; run it once for each member of the list, with
            the same file and its own --name.

              --name 'default'
              --initial-cluster 'default=http://localhost:2380'
              --initial-cluster-token 'etcd-cluster'
              --initial-advertise-peer-urls 'http://localhost:2380'
              --data-dir 'NAME.etcd'
              --wal-dir ''
              --skip-hash-check        for a file without a checksum, such as member/snap/db
              --bump-revision N        begin N revisions later, so that no revision that a client
                                       has seen comes again
              --mark-compacted         cancel watches from before the restore, so that their
                                       clients read again

            Example: turtled snapshot restore backup.db --name a --bump-revision 1000000000 \\
                       --mark-compacted --initial-cluster a=http://a:2380 \\
                       --initial-advertise-peer-urls http://a:2380
            """;

    private final PrintStream out;
    private final PrintStream err;

    public NodeSnapshotCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** The exit code. */
    public int run(List<String> args) {
        if (args.size() < 2 || args.contains("--help")) {
            (args.contains("--help") ? out : err).print(USAGE);
            return args.contains("--help") ? 0 : BAD_USAGE;
        }
        var file = Path.of(args.get(1));
        try {
            switch (args.getFirst()) {
                case "status" -> status(file);
                case "hashkv" -> hash(file, args.size() > 2 ? Long.parseLong(args.get(2)) : 0);
                case "restore" -> restore(file, args.subList(2, args.size()));
                default -> {
                    err.print(USAGE);
                    return BAD_USAGE;
                }
            }
            return 0;
        } catch (IllegalArgumentException e) {
            err.println("Error: " + e.getMessage());
            return BAD_USAGE;
        } catch (IOException e) {
            err.println("Error: " + e.getMessage());
            return FAILED;
        }
    }

    private void status(Path path) throws IOException {
        try (var source = SnapshotSource.of(path);
                var file = SnapshotFile.open(source.file(), ChecksumPolicy.IF_PRESENT)) {
            var found = file.summary();
            out.println("{\"hash\":%d,\"revision\":%d,\"totalKey\":%d,\"totalSize\":%d}"
                    .formatted(found.hash(), found.revision(), found.entries(), found.bytes()));
            warn(source.warnings());
            warn(file.warnings());
        }
    }

    /** The file may be larger than the heap, so its keys go into a temporary state file. */
    private void hash(Path path, long revision) throws IOException {
        var folder = Files.createTempDirectory("turtled-hashkv");
        try (var source = SnapshotSource.of(path);
                var file = SnapshotFile.open(source.file(), ChecksumPolicy.IF_PRESENT);
                var storage = Storage.open(folder.resolve("state.mv"))) {
            file.read(new StateRestorer(storage));
            switch (KvStore.open(storage).view().etcdHash(revision, EtcdHash::update)) {
                case KvHash.Hashed(var sum, var upTo, var compacted) ->
                    out.printf(
                            "{\"hash\":%d,\"hashRevision\":%d,\"compactRevision\":%d}%n",
                            Integer.toUnsignedLong(sum), upTo, compacted);
                case KvHash.Refused(var why) ->
                    throw new IOException(EtcdError.of(why).text());
            }
        } finally {
            SnapshotRestorer.remove(folder);
        }
    }

    private void warn(List<String> warnings) {
        warnings.forEach(warning -> err.println("Warning: " + warning));
    }

    private void restore(Path snapshot, List<String> args) throws IOException {
        var flags = RestoreFlags.parse(args);
        var restored = new SnapshotRestorer(flags).from(snapshot);
        warn(restored.warnings());
        err.println("restored snapshot %s at revision %d into %s, as member %s of the new cluster %s"
                .formatted(
                        snapshot,
                        restored.revision(),
                        flags.dataDir(),
                        restored.identity().member(),
                        restored.identity().cluster()));
    }
}
