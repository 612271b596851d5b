package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.SFChunk;
import org.jspecify.annotations.Nullable;

/**
 * An MVStore file store on a {@link StateFile}. Recovery sees only commits made through {@link
 * #commit}; writes that MVStore makes on its own are ignored.
 *
 * <p>After a failed write, sync or truncation, all later ones fail: the disk's content is unknown,
 * and the OS may report the error only once.
 */
public final class ChunkFile extends DeterministicFileStore {
    private final StateFile file;
    private final SuperblockSlots slots;
    private final @Nullable Superblock found;
    private final Object syncing = new Object();
    private volatile @Nullable Throwable failure;

    /** Takes ownership of the file. */
    public ChunkFile(StateFile file, String name, int cacheMegabytes) throws IOException {
        super(cacheMegabytes);
        this.file = file;
        this.slots = new SuperblockSlots(file);
        var superblock = slots.find();
        var isEmpty = superblock == null ? file.size() <= SuperblockSlots.BYTES : superblock.version() == 0;
        this.found = isEmpty ? null : superblock;
        init(name, false);
        if (isEmpty) {
            slots.reset();
        }
        setSize(file.size());
    }

    /** Commits all changes and makes them the recovery point. Writer thread only. */
    @Override
    public void commit() {
        getMvStore().commit();
        recordCommit();
    }

    private void recordCommit() {
        var last = lastChunk;
        if (last != null) {
            change("write", () -> slots.committed(at(last)));
        }
    }

    private static Superblock at(SFChunk chunk) {
        return new Superblock(chunk.version, chunk.id, chunk.block, List.of());
    }

    @Override
    public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
        var bytes = ByteBuffer.allocate(length);
        if (position == 0 && found != null) {
            var header = found.header();
            return bytes.put(0, header).put(Superblock.BLOCK, header);
        }
        try {
            file.read(position, bytes);
        } catch (IOException e) {
            throw failed(DataUtils.ERROR_READING_FAILED, "read", e);
        }
        readCount.incrementAndGet();
        readBytes.addAndGet(length);
        return bytes.flip();
    }

    /** Skips MVStore's header, which {@link SuperblockSlots} replaces. */
    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer bytes) {
        int length = bytes.remaining();
        if (position > 0) {
            if (chunk != null) {
                ChunkChecksum.addTo(bytes);
            }
            change("write", () -> slots.write(position, bytes));
            writeCount.incrementAndGet();
            writeBytes.addAndGet(length);
        }
        setSize(Math.max(size(), position + length));
    }

    @Override
    protected void truncate(long size) {
        change("truncate", () -> slots.truncate(size));
        setSize(Math.min(size(), size));
        writeCount.incrementAndGet();
    }

    /** Makes the last commit durable, and gives free space at the end of the file back. */
    @Override
    public void sync() {
        var last = lastChunk;
        if (found == null && last != null) {
            slots.adopt(at(last)); // a file that MVStore itself has written
        }
        synchronized (syncing) {
            change("sync", slots::sync);
        }
        saveChunkLock.lock();
        try {
            var used = getAfterLastBlock_() * Superblock.BLOCK;
            if (size() - used > size() / 100) {
                truncate(used);
            }
        } finally {
            saveChunkLock.unlock();
        }
    }

    /**
     * Forces recovery to start at the superblock. MVStore would scan to the end of the file for
     * newer commits, so it is shown a file with only the header.
     */
    @Override
    protected void readStoreHeader(boolean recoveryMode) {
        var size = size();
        if (found != null) {
            setSize(SuperblockSlots.BYTES);
        }
        super.readStoreHeader(recoveryMode);
        setSize(size);
        if (found != null && lastChunkVersion() != found.version()) {
            // MVStore would go on with an empty store, and the next sync would truncate the file.
            throw damaged("the newest commit, at offset " + found.block() * Superblock.BLOCK + ", is unreadable");
        }
    }

    /**
     * Compares every chunk that holds data with its checksum.
     *
     * @return false if some have none
     * @throws MVStoreException if one is damaged
     */
    public boolean verifyChunks() throws IOException {
        boolean allVerified = true;
        for (var chunk : getChunks().values()) {
            if (chunk.maxLenLive > 0) {
                var extent = new Superblock.Extent((int) chunk.block, chunk.len, 0);
                var finding = ChunkChecksum.verify(file, extent);
                if (finding == ChunkChecksum.Finding.DAMAGED) {
                    throw damaged("checksum mismatch in the chunk at offset " + extent.position());
                }
                allVerified &= finding == ChunkChecksum.Finding.INTACT;
            }
        }
        return allVerified;
    }

    private static MVStoreException damaged(String finding) {
        return new MVStoreException(DataUtils.ERROR_FILE_CORRUPT, finding);
    }

    @Override
    public void close() {
        try (file) {
            super.close();
        } catch (IOException e) {
            throw failed(DataUtils.ERROR_WRITING_FAILED, "close", e);
        }
    }

    private interface Change {
        void make() throws IOException;
    }

    private void change(String what, Change change) {
        var earlier = failure;
        if (earlier != null) {
            throw failed(DataUtils.ERROR_WRITING_FAILED, what, earlier);
        }
        try {
            change.make();
        } catch (IOException | RuntimeException | Error e) {
            failure = e;
            throw failed(DataUtils.ERROR_WRITING_FAILED, what, e);
        }
    }

    private MVStoreException failed(int code, String what, Throwable cause) {
        return DataUtils.newMVStoreException(
                code, "Could not {0} {1}: {2}", what, getFileName(), cause.getMessage(), cause);
    }
}
