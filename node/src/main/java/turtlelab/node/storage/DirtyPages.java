package turtlelab.node.storage;

import org.h2.mvstore.MVStore;
import turtlelab.node.base.HeapShares;
import turtlelab.node.storage.files.ChunkFile;

/**
 * The pages of all tables that have changed since the last commit. MVStore rewrites a page whole, however small its
 * change, and builds all that it writes in one buffer. So the pages are spilled to the file whenever they reach a
 * limit, also in the middle of a command. No superblock names a spilled chunk until the next commit, and recovery
 * therefore ignores it. Apply thread.
 */
final class DirtyPages {
    private static final long MAX_HEAP_BYTES = HeapShares.UNCOMMITTED / 2;

    private final MVStore store;
    private long spilledBytes;

    DirtyPages(MVStore store) {
        this.store = store;
    }

    /** The size of the pages, in the heap or spilled. */
    long bytes() {
        return spilledBytes + store.getUnsavedMemory();
    }

    void spillIfFull() {
        if (store.getUnsavedMemory() >= MAX_HEAP_BYTES) {
            spill();
        }
    }

    void spill() {
        spilledBytes = bytes();
        store.commit();
    }

    /** Writes the remaining pages, and makes all of them the recovery point. */
    void commit() {
        if (store.getFileStore() instanceof ChunkFile file) {
            file.commit();
        } else {
            store.commit();
        }
        spilledBytes = 0;
    }
}
