package turtlelab.node.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;
import turtlelab.node.storage.files.ByteArrayType;
import turtlelab.node.storage.files.ChunkFile;
import turtlelab.node.storage.files.DiskFolder;
import turtlelab.node.storage.files.StateFolder;

/**
 * Named ordered tables in one MVStore file, holding state only, never the log.
 *
 * <p>Auto-commit is off, by time and by memory: either would split a batch from its applied index.
 * {@link #commit} writes all tables and the {@link SnapshotMetadata} atomically and survives a
 * kill; {@link #sync} makes the last commit survive a power loss. Space that the last synced commit
 * needs is never overwritten ({@link SyncPins}), so recovery finds that commit or a newer one. A
 * change of any size takes a bounded amount of heap ({@link DirtyPages}).
 *
 * <p>Threads: the apply thread changes and commits tables; one other thread calls {@code sync};
 * readers take a {@link #pin}, which also keeps a {@link #retire retired} file open for them.
 */
public final class Storage implements AutoCloseable {
    /** Name prefix of the tables that belong to the storage itself. */
    static final String INTERNAL_PREFIX = "storage.";

    private static final String FORMAT = "1";
    private static final Bytes FORMAT_KEY = Bytes.utf8("format");
    private static final Bytes METADATA_KEY = Bytes.utf8("mark");
    private static final Bytes UNFINISHED_KEY = Bytes.utf8("unfinished");
    private static final Bytes PROVENANCE_KEY = Bytes.utf8("provenance");
    private static final int MIN_CACHE_MB = 1;
    private static final int FILL_RATE_PERCENT = 60;
    private static final int NEARLY_FULL_PERCENT = 95;
    private static final int REWRITE_STEP_BYTES = 1 << 20;

    /** MVStore requires a time limit for shrinking; {@link ChunkFile} ignores it. */
    private static final int UNUSED_TIME_LIMIT = 0;

    private static final int CLOSED = Integer.MIN_VALUE / 2;

    private final @Nullable StorageLocation location;
    private final MVStore store;
    private final StorageTable metaTable;
    private final SyncPins syncPins;
    private final DirtyPages dirtyPages;
    private volatile long liveBytes;
    private volatile boolean isRetired;
    private volatile Optional<StateFileOrigin> provenance;
    private final AtomicInteger users = new AtomicInteger(1);

    private Storage(@Nullable StorageLocation location, MVStore store, SnapshotMetadata found) {
        this.location = location;
        this.store = store;
        this.dirtyPages = new DirtyPages(store);
        store.setVersionsToKeep(0);
        this.metaTable = metaTable(store);
        this.provenance = provenanceIn(metaTable);
        this.syncPins = new SyncPins(store, found);
        this.liveBytes = size().inUse();
    }

    /**
     * Opens or creates the file (mode 0600), and deletes leftovers of interrupted snapshot
     * transfers.
     *
     * @throws StorageException if it is damaged, in use, or of another format
     */
    public static Storage open(Path file) throws IOException {
        var folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        return open(new DiskFolder(folder), file.getFileName().toString());
    }

    /** The same in any folder. */
    public static Storage open(StateFolder folder, String name) throws IOException {
        var location = new StorageLocation(folder, name);
        location.discardLeftovers();
        return open(location);
    }

    static Storage open(StorageLocation location) throws IOException {
        return open(location, HeapShares.PAGES_MB);
    }

    /** Opens with a minimal page cache, since the storage being replaced still has its own. */
    static Storage openToFill(StorageLocation location) throws IOException {
        return open(location, MIN_CACHE_MB);
    }

    private static Storage open(StorageLocation location, int cacheMegabytes) throws IOException {
        var store = openStore(location, cacheMegabytes);
        try {
            var found = check(location, metaTable(store));
            store.sync();
            location.folder().sync();
            var storage = new Storage(location, store, found);
            storage.undoUnfinished();
            return storage;
        } catch (MVStoreException e) {
            store.closeImmediately();
            throw StorageException.damaged(location.toString(), String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            store.closeImmediately();
            throw e;
        }
    }

    /** Without a file: for tests, and gone with the process. */
    public static Storage inMemory() {
        var store = new MVStore.Builder().autoCommitDisabled().open();
        return new Storage(null, store, SnapshotMetadata.ORIGIN);
    }

    /** The table of that name, created if absent. */
    public StorageTable table(String name) {
        return new StorageTable(open(store, name), dirtyPages::spillIfFull);
    }

    /** The metadata of the last commit. */
    public SnapshotMetadata metadata() {
        return syncPins.committed();
    }

    /** The metadata of the last commit that survives a power loss. */
    public SnapshotMetadata durable() {
        return syncPins.durable();
    }

    /** Empty for a new or restored file, and for one of an earlier build. Any thread. */
    public Optional<StateFileOrigin> provenance() {
        return provenance;
    }

    /** Written by the next commit. */
    public void setProvenance(StateFileOrigin next) {
        metaTable.put(PROVENANCE_KEY, next.encoded());
        provenance = Optional.of(next);
    }

    /** Bytes of the pages that have changed since the last commit. */
    public long uncommittedBytes() {
        return dirtyPages.bytes();
    }

    /** Atomically writes all changes and the metadata. Apply thread. */
    public void commit(SnapshotMetadata metadata) {
        putMetadata(metadata);
        commitAsIs();
        syncPins.committed(metadata);
    }

    /** Writes the changed pages without committing them, as the tables do when there are too many. */
    void spill() {
        dirtyPages.spill();
    }

    private void putMetadata(SnapshotMetadata metadata) {
        metaTable.put(FORMAT_KEY, Bytes.utf8(FORMAT));
        metaTable.put(METADATA_KEY, metadata.encoded());
    }

    /** Rolls back a change of which release 0.3.0 or an earlier one has committed only a part. */
    private void undoUnfinished() {
        var note = metaTable.get(UNFINISHED_KEY);
        if (note == null) {
            return;
        }
        var change = UnfinishedChange.decoded(note);
        var table = table(change.table());
        for (var entries = table.from(change.from()); entries.next(); ) {
            table.remove(entries.key());
        }
        metaTable.remove(UNFINISHED_KEY);
        commitAsIs();
    }

    /** Commits all changes without updating the metadata. */
    void commitAsIs() {
        dirtyPages.commit();
        liveBytes = size().inUse();
    }

    /** Bytes of live data as of the last commit; costs nothing. Any thread. */
    public long liveBytes() {
        return liveBytes;
    }

    /**
     * Forces the last commit to disk; slow. One thread at a time, not the apply thread.
     *
     * @return what is durable now
     */
    public SnapshotMetadata sync() {
        return syncPins.sync();
    }

    /**
     * Moves 1 MiB of live pages, or one larger chunk, out of sparse chunks, so that their space can be
     * reused. The next commit writes them. Apply thread, between batches.
     */
    public void compactChunks() {
        if (store.getFileStore() != null) {
            store.compact(FILL_RATE_PERCENT, REWRITE_STEP_BYTES);
        }
    }

    /**
     * Rewrites about this many bytes of live data from chunks that are not nearly full. Apply
     * thread; the next commit writes them.
     */
    public void rewrite(int bytes) {
        if (store.getFileStore() != null) {
            store.compact(NEARLY_FULL_PERCENT, bytes);
        }
    }

    /** Bytes of dead pages that only a {@link #rewrite} frees. */
    public long fragmentedBytes() {
        return store.getFileStore() instanceof ChunkFile file ? file.fragmentedBytes() : 0;
    }

    /** Bytes at the front of the file that {@link #shrink} need not move. Apply thread. */
    public long packedBytes() {
        return store.getFileStore() instanceof ChunkFile file ? file.packedBytes() : 0;
    }

    /**
     * Moves used space to the front of the file and truncates it. Apply thread.
     *
     * @param metadata the current metadata, since this also commits pending changes
     */
    public void shrink(SnapshotMetadata metadata) {
        commit(metadata);
        if (store.getFileStore() != null) {
            store.compactFile(UNUSED_TIME_LIMIT);
        }
    }

    /** Bytes of the file, and those of them that hold live data. */
    public Size size() {
        var files = store.getFileStore();
        if (files == null) {
            return new Size(0, 0);
        }
        var allocated = files.size();
        return new Size(allocated, allocated * files.getFillRate() / 100 * files.getChunksFillRate() / 100);
    }

    /** Bytes of the file, and those of them that hold live data. */
    public record Size(long allocated, long inUse) {}

    /**
     * Lets a thread other than the apply thread read: the pages it may need stay on disk until it
     * closes the pin. Hold it for one request only.
     *
     * @throws StorageRetiredException if the storage is closed or replaced
     */
    public StoragePin pin() {
        if (!retain()) {
            throw new StorageRetiredException();
        }
        return new StoragePin(this, store.registerVersionUsage());
    }

    /**
     * Commits and returns a snapshot of the tables, for another thread to stream. Apply thread,
     * between batches.
     */
    public StateSnapshotReader snapshot(SnapshotMetadata metadata) {
        commit(metadata);
        return new StateSnapshotReader(pin()::close, metadata, StateSnapshotReader.contents(this, store));
    }

    /**
     * Releases the storage without waiting. It closes after the last reader; uncommitted changes
     * are lost.
     */
    public void retire() {
        isRetired = true;
        release();
    }

    /** Closes the file and discards uncommitted changes. Remaining readers get an exception. */
    @Override
    public void close() {
        if (users.getAndSet(CLOSED) >= 0) {
            store.closeImmediately();
        }
    }

    @Nullable
    StorageLocation location() {
        return location;
    }

    void release(MVStore.TxCounter counter) {
        if (!store.isClosed()) {
            store.deregisterVersionUsage(counter);
        }
        release();
    }

    boolean isRetired() {
        return isRetired;
    }

    boolean retain() {
        while (true) {
            var count = users.get();
            if (count <= 0) {
                return false;
            }
            if (users.compareAndSet(count, count + 1)) {
                return true;
            }
        }
    }

    void release() {
        if (users.decrementAndGet() == 0) {
            close();
        }
    }

    static StorageTable metaTable(MVStore store) {
        return new StorageTable(open(store, INTERNAL_PREFIX + "meta"), () -> {});
    }

    static Optional<StateFileOrigin> provenanceIn(StorageTable meta) {
        return Optional.ofNullable(meta.get(PROVENANCE_KEY)).map(StateFileOrigin::decoded);
    }

    static MVMap<byte[], byte[]> open(MVStore store, String name) {
        return store.openMap(
                name,
                new MVMap.Builder<byte[], byte[]>().keyType(ByteArrayType.TYPE).valueType(ByteArrayType.TYPE));
    }

    static MVStore openStore(StorageLocation location, int cacheMegabytes) throws IOException {
        try {
            var file = location.folder().open(location.name());
            try {
                return new MVStore.Builder()
                        .adoptFileStore(new ChunkFile(file, location.toString(), cacheMegabytes))
                        .autoCommitDisabled()
                        .autoCommitBufferSize(0)
                        .open();
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        } catch (StateFolder.FileInUseException e) {
            throw StorageException.inUse(location.toString(), e);
        } catch (RuntimeException e) {
            throw StorageException.damaged(location.toString(), String.valueOf(e.getMessage()), e);
        }
    }

    static SnapshotMetadata check(StorageLocation location, StorageTable meta) throws StorageException {
        var format = meta.get(FORMAT_KEY);
        if (format == null) {
            return SnapshotMetadata.ORIGIN;
        }
        if (!format.utf8().equals(FORMAT)) {
            throw StorageException.unknownFormat(location.toString(), format.utf8());
        }
        var metadata = meta.get(METADATA_KEY);
        if (metadata == null || !SnapshotMetadata.isDecodable(metadata)) {
            throw StorageException.damaged(location.toString(), "no applied index", new IllegalStateException());
        }
        return SnapshotMetadata.decoded(metadata);
    }
}
