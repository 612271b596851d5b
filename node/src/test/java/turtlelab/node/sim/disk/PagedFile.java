package turtlelab.node.sim.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The content of a growable file, both in the page cache and on disk.
 */
final class PagedFile {
    static final int NOBODY = -1;
    private static final int SECTOR = 512;

    /** The process that has it open. */
    int holder = NOBODY;

    private final Content cached;
    private final Content durable;
    private final List<Change> unsynced = new ArrayList<>();

    PagedFile(byte[] bytes) {
        cached = new Content(bytes);
        durable = new Content(bytes);
    }

    PagedFile copy() {
        var copy = new PagedFile(new byte[0]);
        copy.cached.become(cached);
        copy.durable.become(durable);
        copy.unsynced.addAll(unsynced);
        copy.holder = holder;
        return copy;
    }

    int size() {
        return cached.size();
    }

    byte[] bytes() {
        return cached.bytes();
    }

    void read(int position, ByteBuffer into) {
        cached.read(position, into);
    }

    void write(int position, byte[] bytes, int length) {
        if (length > 0) {
            cached.write(position, bytes, 0, length);
            unsynced.add(new Write(position, bytes, length));
        }
    }

    void truncate(int size) {
        cached.resize(size);
        unsynced.add(new Cut(size));
    }

    void sync() {
        unsynced.forEach(this::keep);
        unsynced.clear();
    }

    void forgetUnsynced() {
        unsynced.clear();
    }

    void losePower(RandomGenerator chance) {
        switch (unsynced.isEmpty() ? 0 : chance.nextInt(4)) {
            case 0 -> {}
            case 1 -> unsynced.forEach(this::keep);
            case 2 -> keepTorn(chance);
            default -> keepSectors(chance);
        }
        unsynced.clear();
        cached.become(durable);
    }

    private void keep(Change change) {
        switch (change) {
            case Write(var position, var bytes, var length) ->
                    durable.write(position, bytes, 0, length);
            case Cut(var size) -> durable.resize(size);
        }
    }

    /**
 * Keeps a prefix of the changes, the last of them torn.
 */
    private void keepTorn(RandomGenerator chance) {
        var torn = chance.nextInt(unsynced.size());
        unsynced.subList(0, torn).forEach(this::keep);
        if (unsynced.get(torn) instanceof Write(var position, var bytes, var length)) {
            durable.write(position, bytes, 0, chance.nextInt(length + 1));
        }
    }

    /** Any sectors of any writes, and the size that the file had at some moment. */
    private void keepSectors(RandomGenerator chance) {
        var sized = chance.nextInt(unsynced.size() + 1);
        var size = durable.size();
        for (int i = 0; i < unsynced.size(); i++) {
            var change = unsynced.get(i);
            if (i < sized) {
                size = change.sizeAfter(size);
            }
            if (change instanceof Write write) {
                keepSectors(write, chance);
            } else if (i < sized) {
                keep(change);
            }
        }
        durable.resize(size);
    }

    private void keepSectors(Write write, RandomGenerator chance) {
        for (int at = 0; at < write.length(); ) {
            var sectorEnd = ((write.position() + at) / SECTOR + 1) * SECTOR;
            var end = Math.min(sectorEnd - write.position(), write.length());
            if (chance.nextBoolean()) {
                durable.write(write.position() + at, write.bytes(), at, end - at);
            }
            at = end;
        }
    }

    private sealed interface Change {
        int sizeAfter(int before);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Write(int position, byte[] bytes, int length) implements Change {
        @Override
        public int sizeAfter(int before) {
            return Math.max(before, position + length);
        }
    }

    private record Cut(int size) implements Change {
        @Override
        public int sizeAfter(int before) {
            return size;
        }
    }
}
