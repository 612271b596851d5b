package turtlelab.node.storage.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipOutputStream;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.SFChunk;
import turtlelab.node.base.HeapShares;

/**
 * An MVStore file store that compacts chunks without reading the clock, so that the same changes
 * give the same file. Unused chunks are freed immediately, whatever their age.
 */
abstract class DeterministicFileStore extends RandomAccessStore {
    private static final int NO_RETENTION = -1;
    private static final long NO_TIME = 0;

    DeterministicFileStore(int cacheMegabytes) {
        super(Map.of("cacheSize", cacheMegabytes));
    }

    /** Commits all changes and makes them the recovery point. */
    abstract void commit();

    /** Disabled during a commit, since it would need a sync first. */
    @Override
    protected void shrinkStoreIfPossible(int minPercent) {}

    /** Like MVStore's version, but without its interruptible lock wait of at most 10 ms. */
    @Override
    public boolean compact(int targetFillRate, int write) {
        if (!hasPersistentData() || getChunksFillRate() >= targetFillRate) {
            return false;
        }
        // MVStore asks for 16 MB at once, and holds them up to four times while it writes.
        int limit = (int) Math.min(write, 2 * HeapShares.UNCOMMITTED);
        var moved = new boolean[1];
        getMvStore().executeFilestoreOperation(() -> moved[0] = rewriteChunks(limit, 100));
        return moved[0];
    }

    /**
     * Moves chunks from the end of the file to earlier free space. The old space is kept until the
     * move is durable. Runs one round, so that no clock decides its progress.
     */
    @Override
    protected void compactStore(int targetFillRate, long millis, int write, MVStore store) {
        setRetentionTime(NO_RETENTION);
        if (store.hasUnsavedChanges()) {
            throw new IllegalStateException("there are uncommitted changes");
        }
        if (compact(targetFillRate, write)) {
            commit();
            sync();
        }
        var vacated = new ArrayList<Superblock.Extent>();
        store.executeFilestoreOperation(() -> vacated.addAll(moveToFront(write / Superblock.BLOCK)));
        if (!vacated.isEmpty()) {
            commit();
            sync();
            saveChunkLock.lock();
            try {
                vacated.forEach(extent -> free(extent.position(), extent.length()));
            } finally {
                saveChunkLock.unlock();
            }
            sync();
        }
    }

    private List<Superblock.Extent> moveToFront(int blocks) {
        dropUnusedChunks();
        var vacated = new ArrayList<Superblock.Extent>();
        var order = Comparator.comparingLong((SFChunk chunk) -> chunk.block).reversed();
        saveChunkLock.lock();
        try {
            int moved = 0;
            for (var chunk : getChunks().values().stream().sorted(order).toList()) {
                var extent = new Superblock.Extent((int) chunk.block, chunk.len, 0);
                if (chunk.block > 0 && moved < blocks && moveToFront(chunk, extent)) {
                    vacated.add(extent);
                    moved += chunk.len;
                }
            }
            return vacated;
        } finally {
            saveChunkLock.unlock();
        }
    }

    private boolean moveToFront(SFChunk chunk, Superblock.Extent from) {
        var to = freeSpace.allocate(from.length());
        if (to > from.position()) {
            freeSpace.free(to, from.length());
            return false;
        }
        writeFully(null, to, readFully(chunk, from.position(), from.length()));
        chunk.block = to / Superblock.BLOCK;
        chunk.next = 0;
        saveChunkMetadataChanges(chunk);
        return true;
    }

    @Override
    public int getDefaultRetentionTime() {
        return NO_RETENTION;
    }

    @Override
    protected void initializeStoreHeader(long time) {
        super.initializeStoreHeader(NO_TIME);
    }

    /** For a file without a timestamp, a time so late that none has elapsed since. */
    @Override
    public long getCreationTime() {
        var created = super.getCreationTime();
        return created == NO_TIME ? Long.MAX_VALUE : created;
    }

    @Override
    public void open(String name, boolean readOnly, char[] encryptionKey) {
        throw new UnsupportedOperationException("the file is already open");
    }

    @Override
    public RandomAccessStore open(String name, boolean readOnly) {
        throw new UnsupportedOperationException("the file cannot be reopened");
    }

    @Override
    public void backup(ZipOutputStream out) {
        throw new UnsupportedOperationException("use a snapshot for backups");
    }
}
