package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first two blocks of a file, which point to the commit that recovery starts from.
 *
 * <p>A power loss drops any part of the unsynced data, and MVStore cannot detect a chunk with a
 * missing middle, so it is given its starting point. Two alternating slots hold the newest synced
 * commit; each is written only after its data is durable. Two hint slots hold the newest commit of
 * all, with checksums of everything written since that sync. That commit is intact after a kill,
 * and may be after a power loss.
 */
final class SuperblockSlots {
    static final int BYTES = 2 * Superblock.BLOCK;

    private static final int SECTOR = 512;
    private static final int HINT_OFFSET = Superblock.BLOCK / 2;
    private static final int MAX_UNSYNCED = Superblock.maxExtents(Superblock.BLOCK - HINT_OFFSET);
    private static final int MAX_UNSYNCED_BLOCKS = (64 << 20) / Superblock.BLOCK;

    private final StateFile file;
    private final List<Superblock.Extent> unsynced = new ArrayList<>();
    private Superblock newest = Superblock.EMPTY;
    private @Nullable Superblock durable;
    private int nextSlot;
    private int hintCount;

    SuperblockSlots(StateFile file) {
        this.file = file;
    }

    /** The newest intact commit; null for a file without superblocks. */
    @Nullable
    Superblock find() throws IOException {
        var blocks = ByteBuffer.allocate(BYTES);
        file.read(0, blocks.limit((int) Math.min(BYTES, file.size())));
        blocks.clear();
        var synced = Stream.of(0, 1)
                .map(i -> at(blocks, i * Superblock.BLOCK, SECTOR))
                .toList();
        var hints = Stream.of(0, 1)
                .map(i -> at(blocks, i * Superblock.BLOCK + HINT_OFFSET, HINT_OFFSET))
                .toList();
        durable = newer(synced.getFirst(), synced.getLast());
        nextSlot = durable != null && durable.equals(synced.getFirst()) ? 1 : 0;
        var found = durable;
        for (var note : hints) {
            if (note != null && isNewer(note, found) && note.isIntact(file)) {
                found = note;
            }
        }
        if (found != null) {
            newest = found;
            unsynced.addAll(found.unsynced());
            rewriteRecovered();
        }
        return found;
    }

    /**
     * Rewrites the recovered data in place. After a failed sync it may be only in the page cache,
     * where the next sync would skip it.
     */
    private void rewriteRecovered() throws IOException {
        for (var extent : unsynced) {
            var found = ByteBuffer.allocate(extent.length());
            file.read(extent.position(), found);
            file.write(extent.position(), found.flip());
        }
        if (durable != null) {
            file.write((1L - nextSlot) * Superblock.BLOCK, durable.encoded());
        }
    }

    private static boolean isNewer(Superblock note, @Nullable Superblock found) {
        return found == null || note.version() > found.version();
    }

    /** The first wins a tie. */
    private static @Nullable Superblock newer(@Nullable Superblock one, @Nullable Superblock other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.version() >= other.version() ? one : other;
    }

    private static @Nullable Superblock at(ByteBuffer blocks, int from, int length) {
        return Superblock.decoded(blocks.duplicate().limit(from + length).position(from));
    }

    /** Empties the file and forgets its commits. */
    void reset() throws IOException {
        file.truncate(0);
        newest = Superblock.EMPTY;
        durable = null;
        unsynced.clear();
    }

    /** Adopts a commit found without a superblock; the next sync records it. */
    synchronized void adopt(Superblock commit) {
        if (durable == null && newest.version() == 0) {
            newest = commit;
        }
    }

    /** Writes outside the header, over data that is no longer needed. */
    void write(long position, ByteBuffer bytes) throws IOException {
        var extent = Superblock.Extent.of(position, bytes);
        synchronized (this) {
            unsynced.removeIf(old -> old.block() < extent.end() && extent.block() < old.end());
        }
        file.write(position, bytes);
        synchronized (this) {
            unsynced.add(extent);
        }
    }

    /** Records a commit that recovery may start from. */
    synchronized void committed(Superblock commit) throws IOException {
        newest = commit;
        writeHint();
    }

    /** Makes the newest commit durable. One thread at a time. */
    void sync() throws IOException {
        Superblock target;
        List<Superblock.Extent> covered;
        synchronized (this) {
            target = newest.with(List.of());
            covered = List.copyOf(unsynced);
        }
        file.sync();
        if (!target.equals(durable)) {
            file.write((long) nextSlot * Superblock.BLOCK, target.encoded());
            file.sync();
            nextSlot = 1 - nextSlot;
            durable = target;
        }
        synchronized (this) {
            unsynced.removeAll(covered);
        }
    }

    /** Truncates the file, whose tail is no longer needed. */
    synchronized void truncate(long size) throws IOException {
        if (unsynced.removeIf(extent -> (long) extent.end() * Superblock.BLOCK > size)) {
            writeHint();
        }
        file.truncate(size);
    }

    /** Skipped if there is too much to list or to verify; recovery then uses an earlier commit. */
    private void writeHint() throws IOException {
        var blocks = unsynced.stream().mapToInt(Superblock.Extent::blocks).sum();
        if (unsynced.size() <= MAX_UNSYNCED && blocks <= MAX_UNSYNCED_BLOCKS) {
            var offset = hintCount++ % 2 * Superblock.BLOCK + HINT_OFFSET;
            file.write(offset, newest.with(List.copyOf(unsynced)).encoded());
        }
    }
}
