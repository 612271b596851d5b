package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.BitSet;

/**
 * A reader of a file's pages for one traversal. Each page is returned only once, which prevents
 * cycles at a cost of one bit per page.
 */
final class BoltPageReader {
    private static final int FIRST = 2;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int COUNT_AT = 10;
    private static final int OVERFLOW_AT = 12;

    /** A free list with this count or more stores the real count in its first element. */
    private static final int COUNT_OVERFLOW = 0xffff;

    private final FileChannel file;
    private final BoltMeta meta;
    private final BitSet visited = new BitSet();

    BoltPageReader(FileChannel file, BoltMeta meta) {
        this.file = file;
        this.meta = meta;
    }

    /** Reads this many bytes at a position in the file. */
    static ByteBuffer read(FileChannel file, long position, int count) throws IOException {
        var bytes = ByteBuffer.allocate(count).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
            // The JDK reads through a buffer outside the heap that is as large as the request.
            var piece = bytes.slice(bytes.position(), Math.min(bytes.remaining(), BUFFER_BYTES));
            if (file.read(piece, position + bytes.position()) < 0) {
                throw new CorruptBoltException("it ends in the middle of a page");
            }
            bytes.position(bytes.position() + piece.position());
        }
        return bytes.flip();
    }

    BoltPage load(long id) throws IOException {
        claim(id);
        var start = id * meta.pageSize();
        var front = read(file, start, meta.pageSize());
        if (front.getLong(0) != id) {
            throw new CorruptBoltException("page " + id + " has the ID " + front.getLong(0));
        }
        var overflow = Integer.toUnsignedLong(front.getInt(OVERFLOW_AT));
        for (long i = 1; i <= overflow; i++) {
            claim(id + i);
        }
        var length = (1 + overflow) * meta.pageSize();
        // Long entries are read one by one anyway, so buffering their beginnings saves nothing.
        var entries = Short.toUnsignedInt(front.getShort(COUNT_AT));
        return new BoltPage(
                "page " + id,
                length,
                overflow == 0 || (entries > 0 && overflow > entries)
                        ? front
                        : read(file, start, (int) Math.min(length, BUFFER_BYTES)),
                (offset, count) -> read(file, start + offset, count));
    }

    /** After the traversal, checks that the free list, if any, has exactly the unvisited pages. */
    void checkFreeList() throws IOException {
        if (meta.freeList() == BoltMeta.NO_FREE_LIST) {
            return;
        }
        var list = load(meta.freeList());
        if (list.kind() != BoltPage.FREE_LIST) {
            throw list.damaged("is not the list of free pages");
        }
        long first = list.count() == COUNT_OVERFLOW ? 1 : 0;
        long count = first == 1 ? list.int64(BoltPage.HEADER) : list.count();
        for (long i = 0; i < count; i++) {
            claim(list.int64(BoltPage.HEADER + (first + i) * Long.BYTES));
        }
        if (visited.nextClearBit(FIRST) < meta.pages()) {
            throw new CorruptBoltException("page " + visited.nextClearBit(FIRST) + " is neither used nor free");
        }
    }

    private void claim(long id) throws CorruptBoltException {
        if (id < FIRST || id >= meta.pages()) {
            throw new CorruptBoltException("it points at page %d, and has %d pages".formatted(id, meta.pages()));
        }
        if (visited.get((int) id)) {
            throw new CorruptBoltException("page " + id + " is reached twice");
        }
        visited.set((int) id);
    }
}
