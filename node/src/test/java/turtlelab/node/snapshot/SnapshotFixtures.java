package turtlelab.node.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipInputStream;
import turtlelab.node.base.Bytes;
import turtlelab.node.state.ReplicatedState;
import turtlelab.node.state.StateRestorer;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;

/**
 * Snapshot files for tests. Each archive has a {@code snapshot.db} taken after: put gone, put
 * colour red, put colour blue, del gone, put leased with the lease 7, put long, compaction 3, and
 * the v2 key /dir/old.
 */
public final class SnapshotFixtures {
    /** Also the folder {@code data} of that member, stopped. */
    public static final String EARLIER_BUILD = "dd49d288.zip";

    /** Also 60 keys more, and the user ada with the password secret and the role reader. */
    public static final String ETCD = "etcd-3.4.23.zip";

    /**
     * Taken after other commands: put gone, put shell thin, put shell hard, del gone, compaction 3,
     * put rented with a lease, the users root and reader, and auth enable.
     */
    public static final String ETCD_3_5 = "etcd-3.5.30.zip";

    private SnapshotFixtures() {}

    /** A snapshot at index 77. */
    public static byte[] of(Storage storage) throws IOException {
        ReplicatedState.open(storage); // makes the tables that a restored storage lacks
        var bytes = new ByteArrayOutputStream();
        try (var image = storage.snapshot(new SnapshotMetadata(77, 9, Bytes.EMPTY))) {
            SnapshotExport.send(image, (piece, _) -> Channels.newChannel(bytes).write(piece));
        }
        return bytes.toByteArray();
    }

    /** Returns the snapshot's path. */
    public static Path unpack(String archive, Path folder) throws IOException {
        try (var zip = new ZipInputStream(SnapshotFixtures.class.getResourceAsStream(archive))) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var file = folder.resolve(entry.getName());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.copy(zip, file);
            }
        }
        return folder.resolve("snapshot.db");
    }

    static Storage restored(Path snapshot) throws IOException {
        var storage = Storage.inMemory();
        var stateRestorer = new StateRestorer(storage);
        try (var file = SnapshotFile.open(snapshot, ChecksumPolicy.IF_PRESENT)) {
            file.read(stateRestorer);
        }
        stateRestorer.finish(SnapshotMetadata.ORIGIN, 0, false);
        return storage;
    }
}
