package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import turtlelab.node.base.Bytes;

/**
 * A B+ tree node: one page and its overflow pages. Its header has the ID (8 bytes), type (2),
 * element count (2) and overflow count (4). The elements follow, then their keys and values, all
 * little-endian. A leaf element is flags, key offset, key length and value length (4 each); a
 * branch element is key offset, key length (4 each) and a page ID (8).
 */
final class BoltPage {
    static final int HEADER = 16;
    static final int ELEMENT = 16;
    static final short BRANCH = 1;
    static final short LEAF = 2;
    static final short META = 4;
    static final short FREE_LIST = 16;

    /** The flag of a leaf element whose value is a bucket. */
    static final int BUCKET = 1;

    /** The page size for writing; files that are read may have any. */
    static final int SIZE = 4096;

    /** The limit for a key or value: far above etcd's, and still within a small heap. */
    private static final int MAX_ENTRY_BYTES = 64 << 20;

    private final String name;
    private final long length;
    private final ByteBuffer front;
    private final TailReader tail;

    /** A reader for the unbuffered part of a long node; returns an array of exactly that length. */
    interface TailReader {
        ByteBuffer read(long offset, int length) throws IOException;
    }

    /**
     * A node of which only the front need be in memory.
     *
     * @param name for error messages
     */
    BoltPage(String name, long length, ByteBuffer front, TailReader tail) {
        this.name = name;
        this.length = length;
        this.front = front.order(ByteOrder.LITTLE_ENDIAN);
        this.tail = tail;
    }

    /** The leaf of a small bucket, stored inline in the bucket's entry. */
    static BoltPage inline(String name, ByteBuffer all) throws CorruptBoltException {
        if (all.limit() < HEADER) {
            throw new CorruptBoltException(name + " is too short");
        }
        return new BoltPage(name, all.limit(), all, (_, _) -> all);
    }

    /** Allocates pages and writes their header. */
    static ByteBuffer blank(long id, short kind, int count, int pages) {
        var page = ByteBuffer.allocate(pages * SIZE).order(ByteOrder.LITTLE_ENDIAN);
        return page.putLong(id).putShort(kind).putShort((short) count).putInt(pages - 1);
    }

    short kind() {
        return front.getShort(Long.BYTES);
    }

    int count() {
        return Short.toUnsignedInt(front.getShort(Long.BYTES + Short.BYTES));
    }

    /** Reads an unsigned 32-bit integer. */
    long uint32(long offset) throws IOException {
        return Integer.toUnsignedLong(part(offset, Integer.BYTES).getInt());
    }

    long int64(long offset) throws IOException {
        return part(offset, Long.BYTES).getLong();
    }

    Bytes bytes(long offset, long count) throws IOException {
        var part = part(offset, count);
        if (!isBuffered(offset, count) && part.arrayOffset() == 0) { // not shared, so no copy
            return Bytes.wrap(part.array());
        }
        var bytes = new byte[part.remaining()];
        part.get(bytes);
        return Bytes.wrap(bytes);
    }

    CorruptBoltException damaged(String how) {
        return new CorruptBoltException(name + " " + how);
    }

    private boolean isBuffered(long offset, long count) {
        return offset + count <= front.limit();
    }

    private ByteBuffer part(long offset, long count) throws IOException {
        if (offset + count > length) {
            throw damaged("has an entry that reaches beyond its end");
        }
        if (count > MAX_ENTRY_BYTES) {
            throw damaged("has an entry of " + count + " bytes");
        }
        var part = isBuffered(offset, count) ? front.slice((int) offset, (int) count) : tail.read(offset, (int) count);
        return part.order(ByteOrder.LITTLE_ENDIAN);
    }
}
