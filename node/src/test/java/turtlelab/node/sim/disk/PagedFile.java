package turtlelab.node.sim.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The content of a growable file, both in the page cache and on disk. */
final class PagedFile {
    static final int NO_PROCESS = -1;
    private static final int SECTOR = 512;

    /** The process that has it open. */
    int holder = NO_PROCESS;

    private final FileContent cached;
    private final FileContent durable;
    private final List<Change> unsynced = new ArrayList<>();

    PagedFile(byte[] bytes) {
        cached = new FileContent(bytes);
        durable = new FileContent(bytes);
    }

    PagedFile copy() {
        var copy = new PagedFile(new byte[0]);
        copy.cached.copyFrom(cached);
        copy.durable.copyFrom(durable);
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
        unsynced.add(new Truncate(size));
    }

    void sync() {
        unsynced.forEach(this::keep);
        unsynced.clear();
    }

    void forgetUnsynced() {
        unsynced.clear();
    }

    void losePower(RandomGenerator random) {
        switch (unsynced.isEmpty() ? 0 : random.nextInt(4)) {
            case 0 -> {}
            case 1 -> unsynced.forEach(this::keep);
            case 2 -> keepTorn(random);
            default -> keepSectors(random);
        }
        unsynced.clear();
        cached.copyFrom(durable);
    }

    private void keep(Change change) {
        switch (change) {
            case Write(var position, var bytes, var length) -> durable.write(position, bytes, 0, length);
            case Truncate(var size) -> durable.resize(size);
        }
    }

    /** Keeps a prefix of the changes, the last of them torn. */
    private void keepTorn(RandomGenerator random) {
        var torn = random.nextInt(unsynced.size());
        unsynced.subList(0, torn).forEach(this::keep);
        if (unsynced.get(torn) instanceof Write(var position, var bytes, var length)) {
            durable.write(position, bytes, 0, random.nextInt(length + 1));
        }
    }

    /** Any sectors of any writes, and the size that the file had at some moment. */
    private void keepSectors(RandomGenerator random) {
        var sized = random.nextInt(unsynced.size() + 1);
        var size = durable.size();
        for (int i = 0; i < unsynced.size(); i++) {
            var change = unsynced.get(i);
            if (i < sized) {
                size = change.sizeAfter(size);
            }
            if (change instanceof Write write) {
                keepSectors(write, random);
            } else if (i < sized) {
                keep(change);
            }
        }
        durable.resize(size);
    }

    private void keepSectors(Write write, RandomGenerator random) {
        for (int at = 0; at < write.length(); ) {
            var sectorEnd = ((write.position() + at) / SECTOR + 1) * SECTOR;
            var end = Math.min(sectorEnd - write.position(), write.length());
            if (random.nextBoolean()) {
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

    private record Truncate(int size) implements Change {
        @Override
        public int sizeAfter(int before) {
            return size;
        }
    }
}
