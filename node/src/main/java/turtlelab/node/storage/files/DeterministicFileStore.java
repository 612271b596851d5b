package turtlelab.node.storage.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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

    /** A chunk's live pages are rewritten together, in the heap. Only earlier releases wrote chunks with more. */
    private static final long MAX_REWRITE_BYTES = 2 * HeapShares.UNCOMMITTED;

    /** A smaller gap between chunks is not worth closing. The commits that record a move leave such gaps. */
    private static final int MIN_GAP_BLOCKS = 32;

    private static final int MIN_PACKED_PERCENT = 99;

    private List<SFChunk> rewriteCandidates = List.of();

    DeterministicFileStore(int cacheMegabytes) {
        super(Map.of("cacheSize", cacheMegabytes));
    }

    /** Commits all changes and makes them the recovery point. */
    abstract void commit();

    /** Disabled during a commit, since it would need a sync first. */
    @Override
    protected void shrinkStoreIfPossible(int minPercent) {}

    /** Rewrites the sparsest chunks. MVStore's version prefers old ones, and waits for its lock by the clock. */
    @Override
    public boolean compact(int targetFillRate, int write) {
        if (!hasPersistentData() || getChunksFillRate() >= targetFillRate) {
            return false;
        }
        // MVStore asks for 16 MB at once, and holds them up to four times while it writes.
        rewriteCandidates = selectSparseChunks(targetFillRate, Math.min(write, HeapShares.UNCOMMITTED / 2));
        var moved = new boolean[1];
        getMvStore().executeFilestoreOperation(() -> moved[0] = rewriteChunks(Integer.MAX_VALUE, 100));
        return moved[0];
    }

    /** Selects chunks below a fill rate, until their live data reaches a size. The last one may exceed it. */
    private List<SFChunk> selectSparseChunks(int fillRate, long maxBytes) {
        var sparse = getChunks().values().stream()
                .filter(it -> it.version < lastChunkVersion() && it.maxLenLive > 0)
                .filter(it -> it.maxLenLive <= MAX_REWRITE_BYTES && 100 * it.maxLenLive < fillRate * it.maxLen)
                .sorted(Comparator.comparingDouble((SFChunk it) -> (double) it.maxLenLive / it.maxLen)
                        .thenComparingInt(it -> it.id))
                .toList();
        var selected = new ArrayList<SFChunk>();
        long bytes = 0;
        for (var chunk : sparse) {

            if (bytes >= maxBytes) {
                break;
            }
            selected.add(chunk);
            bytes += chunk.maxLenLive;
        }
        return selected;
    }

    @Override
    public Collection<SFChunk> getRewriteCandidates() {
        return rewriteCandidates;
    }

    /** The bytes of dead pages in chunks that also hold live ones. Only a rewrite frees them. */
    public long fragmentedBytes() {
        return getChunks().values().stream()
                .filter(it -> it.maxLenLive > 0)
                .mapToLong(it -> it.maxLen - it.maxLenLive)
                .sum();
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
        int blocks = write / Superblock.BLOCK;
        long before = size();
        moveDurably(() -> moveToFront(blocks));
        if (before - size() < MIN_GAP_BLOCKS * Superblock.BLOCK && getFillRate() < MIN_PACKED_PERCENT) {
            moveDurably(() -> widenFirstGap(blocks));
            moveDurably(() -> moveToFront(blocks));
        }
    }

    private void moveDurably(Supplier<List<Superblock.Extent>> mover) {
        var vacated = new ArrayList<Superblock.Extent>();
        getMvStore().executeFilestoreOperation(() -> {
            dropUnusedChunks();
            vacated.addAll(mover.get());
        });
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
        return move(chunksInFileOrder().reversed(), blocks, false);
    }

    /** Moves away the chunks behind the first gap, which is too small for any of them. */
    private List<Superblock.Extent> widenFirstGap(int blocks) {
        long gap = packedBytes() / Superblock.BLOCK;
        return move(chunksInFileOrder().stream().filter(it -> it.block > gap).toList(), blocks, true);
    }

    /** The size of the file up to its first gap. Writer thread only. */
    public long packedBytes() {
        long end = 0;
        for (var chunk : chunksInFileOrder()) {
            if (chunk.block - end >= MIN_GAP_BLOCKS) {
                break;
            }
            end = chunk.block + chunk.len;
        }
        return end * Superblock.BLOCK;
    }

    private List<SFChunk> chunksInFileOrder() {
        return getChunks().values().stream()
                .filter(it -> it.block > 0)
                .sorted(Comparator.comparingLong(it -> it.block))
                .toList();
    }

    private List<Superblock.Extent> move(List<SFChunk> chunks, int blocks, boolean mayMoveBack) {
        var vacated = new ArrayList<Superblock.Extent>();
        saveChunkLock.lock();
        try {
            int moved = 0;
            for (var chunk : chunks) {
                var extent = new Superblock.Extent((int) chunk.block, chunk.len, 0);
                if (moved < blocks && tryMove(chunk, extent, mayMoveBack)) {
                    vacated.add(extent);
                    moved += chunk.len;
                }
            }
            return vacated;
        } finally {
            saveChunkLock.unlock();
        }
    }

    private boolean tryMove(SFChunk chunk, Superblock.Extent from, boolean mayMoveBack) {
        var to = freeSpace.allocate(from.length());
        if (to > from.position() && !mayMoveBack) {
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
