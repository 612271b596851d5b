package turtlelab.node.storage.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first two blocks of a file, which point to the commit that recovery starts from. <p>A power loss drops any part of the unsynced data, and MVStore cannot detect a chunk with a missing middle, so it is given its starting point. Two alternating slots hold the newest synced commit; each is written only after its data is durable. Two hint slots hold the newest commit of all, with checksums of everything written since that sync. That commit is intact after a kill, and may be after a power loss.
 */
final class Anchors {
    static final int BYTES = 2 * Anchor.BLOCK;

    private static final int SECTOR = 512;
    private static final int NOTE = Anchor.BLOCK / 2;
    private static final int MOST_UNSYNCED = Anchor.mostExtents(Anchor.BLOCK - NOTE);
    private static final int MOST_UNSYNCED_BLOCKS = (64 << 20) / Anchor.BLOCK;

    private final StateFile file;
    private final List<Anchor.Extent> unsynced = new ArrayList<>();
    private Anchor newest = Anchor.EMPTY;
    private @Nullable Anchor durable;
    private int nextPlace;
    private int notes;

    Anchors(StateFile file) {
        this.file = file;
    }

    /**
 * The newest intact commit; null for a file without superblocks.
 */
    @Nullable Anchor find() throws IOException {
        var blocks = ByteBuffer.allocate(BYTES);
        file.read(0, blocks.limit((int) Math.min(BYTES, file.size())));
        blocks.clear();
        var synced = Stream.of(0, 1).map(i -> at(blocks, i * Anchor.BLOCK, SECTOR)).toList();
        var noted = Stream.of(0, 1).map(i -> at(blocks, i * Anchor.BLOCK + NOTE, NOTE)).toList();
        durable = newer(synced.getFirst(), synced.getLast());
        nextPlace = durable != null && durable.equals(synced.getFirst()) ? 1 : 0;
        var found = durable;
        for (var note : noted) {
            if (note != null && isNewer(note, found) && note.isWhole(file)) {
                found = note;
            }
        }
        if (found != null) {
            newest = found;
            unsynced.addAll(found.unsynced());
            mend();
        }
        return found;
    }

    /**
 * Rewrites the recovered data in place. After a failed sync it may be only in the page cache, where the next sync would skip it.
 */
    private void mend() throws IOException {
        for (var extent : unsynced) {
            var found = ByteBuffer.allocate(extent.length());
            file.read(extent.position(), found);
            file.write(extent.position(), found.flip());
        }
        if (durable != null) {
            file.write((1L - nextPlace) * Anchor.BLOCK, durable.encoded());
        }
    }

    private static boolean isNewer(Anchor note, @Nullable Anchor found) {
        return found == null || note.version() > found.version();
    }

    /**
 * The first wins a tie.
 */
    private static @Nullable Anchor newer(@Nullable Anchor one, @Nullable Anchor other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.version() >= other.version() ? one : other;
    }

    private static @Nullable Anchor at(ByteBuffer blocks, int from, int length) {
        return Anchor.decoded(blocks.duplicate().limit(from + length).position(from));
    }

    /**
 * Empties the file and forgets its commits.
 */
    void restart() throws IOException {
        file.truncate(0);
        newest = Anchor.EMPTY;
        durable = null;
        unsynced.clear();
    }

    /**
 * Adopts a commit found without a superblock; the next sync records it.
 */
    synchronized void adopt(Anchor commit) {
        if (durable == null && newest.version() == 0) {
            newest = commit;
        }
    }

    /**
 * Writes outside the header, over data that is no longer needed.
 */
    void write(long position, ByteBuffer bytes) throws IOException {
        var extent = Anchor.Extent.of(position, bytes);
        synchronized (this) {
            unsynced.removeIf(old -> old.block() < extent.end() && extent.block() < old.end());
        }
        file.write(position, bytes);
        synchronized (this) {
            unsynced.add(extent);
        }
    }

    /**
 * Records a commit that recovery may start from.
 */
    synchronized void committed(Anchor commit) throws IOException {
        newest = commit;
        note();
    }

    /**
 * Makes the newest commit durable. One thread at a time.
 */
    void sync() throws IOException {
        Anchor target;
        List<Anchor.Extent> covered;
        synchronized (this) {
            target = newest.with(List.of());
            covered = List.copyOf(unsynced);
        }
        file.sync();
        if (!target.equals(durable)) {
            file.write((long) nextPlace * Anchor.BLOCK, target.encoded());
            file.sync();
            nextPlace = 1 - nextPlace;
            durable = target;
        }
        synchronized (this) {
            unsynced.removeAll(covered);
        }
    }

    /**
 * Truncates the file, whose tail is no longer needed.
 */
    synchronized void truncate(long size) throws IOException {
        if (unsynced.removeIf(extent -> (long) extent.end() * Anchor.BLOCK > size)) {
            note();
        }
        file.truncate(size);
    }

    /**
 * Skipped if there is too much to list or to verify; recovery then uses an earlier commit.
 */
    private void note() throws IOException {
        var blocks = unsynced.stream().mapToInt(Anchor.Extent::blocks).sum();
        if (unsynced.size() <= MOST_UNSYNCED && blocks <= MOST_UNSYNCED_BLOCKS) {
            var place = notes++ % 2 * Anchor.BLOCK + NOTE;
            file.write(place, newest.with(List.copyOf(unsynced)).encoded());
        }
    }
}
