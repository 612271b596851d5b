package turtlelab.node.storage;

import java.io.IOException;
import java.util.Optional;
import org.h2.mvstore.MVStore;
import turtlelab.node.base.HeapShares;
import turtlelab.node.storage.files.ChunkFile;
import turtlelab.node.storage.files.ReadOnlyFolder;
import turtlelab.node.storage.files.StateFolder;

/**
 * What a start would find in a state file.
 *
 * @param origin empty for a new or restored file, and for one of an earlier build
 */
public record StateFileSummary(SnapshotMetadata metadata, Optional<StateFileOrigin> origin) {

    private static final StateFileSummary EMPTY = new StateFileSummary(SnapshotMetadata.ORIGIN, Optional.empty());

    /**
     * Verifies a file without changing or creating it.
     *
     * @throws StorageException if it is damaged, in use, or of another format
     */
    public static StateFileSummary inspect(StateFolder folder, String name) throws IOException {
        if (!folder.list().contains(name)) {
            return EMPTY;
        }
        var location = new StorageLocation(new ReadOnlyFolder(folder), name);
        var store = Storage.openStore(location, HeapShares.PAGES_MB);
        try {
            if (store.getFileStore() instanceof ChunkFile file && !file.verifyChunks()) {
                readAllPages(store);
            }
            var meta = Storage.metaTable(store);
            return new StateFileSummary(Storage.check(location, meta), Storage.provenanceIn(meta));
        } catch (RuntimeException e) {
            throw StorageException.damaged(location.toString(), String.valueOf(e.getMessage()), e);
        } finally {
            store.closeImmediately();
        }
    }

    /** Without checksums, only damage to the structure of pages can be found. */
    private static void readAllPages(MVStore store) {
        for (var table : store.getMapNames()) {
            Storage.open(store, table).keyIterator(null).forEachRemaining(_ -> {});
        }
    }
}
