package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import turtlelab.node.base.Bytes;

/**
 * A node of a tree: one page and those into which it overflows. Its head has number (8 bytes), kind
 * (2), count of elements (2) and of further pages (4). The elements follow, then their keys and
 * values, all little-endian. An element of a leaf is flags, distance to its key, length of key and
 * of value (4 each); one of a branch is distance, length of key (4 each) and a page's number (8).
 */
final class Page {
    static final int HEAD = 16;
    static final int ELEMENT = 16;
    static final short BRANCH = 1;
    static final short LEAF = 2;
    static final short META = 4;
    static final short FREE_LIST = 16;

    /** Flag of a leaf's element whose value leads to a bucket. */
    static final int BUCKET = 1;

    /** Of the pages written here; those that are read have any size. */
    static final int SIZE = 4096;

    /** Of a key or a value: far above what etcd takes, and what a small heap can still hold. */
    private static final int LONGEST = 64 << 20;

    private final String name;
    private final long length;
    private final ByteBuffer front;
    private final Rest rest;

    /** Reads what is not at hand of a long node, into an array of just that length. */
    interface Rest {
        ByteBuffer read(long offset, int length) throws IOException;
    }

    /**
     * A node of which only the front need be in memory.
     *
     * @param name for people
     */
    Page(String name, long length, ByteBuffer front, Rest rest) {
        this.name = name;
        this.length = length;
        this.front = front.order(ByteOrder.LITTLE_ENDIAN);
        this.rest = rest;
    }

    /** The leaf of a small bucket, which stands in the bucket's entry. */
    static Page inline(String name, ByteBuffer all) throws Damaged {
        if (all.limit() < HEAD) {
            throw new Damaged(name + " is too short");
        }
        return new Page(name, all.limit(), all, (_, _) -> all);
    }

    /** Pages to be filled behind their head. */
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

    /** Four bytes without a sign. */
    long small(long offset) throws IOException {
        return Integer.toUnsignedLong(part(offset, Integer.BYTES).getInt());
    }

    long large(long offset) throws IOException {
        return part(offset, Long.BYTES).getLong();
    }

    Bytes bytes(long offset, long count) throws IOException {
        var part = part(offset, count);
        if (!isAtHand(offset, count) && part.arrayOffset() == 0) { // read for this alone
            return Bytes.wrap(part.array());
        }
        var bytes = new byte[part.remaining()];
        part.get(bytes);
        return Bytes.wrap(bytes);
    }

    Damaged damaged(String how) {
        return new Damaged(name + " " + how);
    }

    private boolean isAtHand(long offset, long count) {
        return offset + count <= front.limit();
    }

    private ByteBuffer part(long offset, long count) throws IOException {
        if (offset + count > length) {
            throw damaged("has an entry that reaches beyond its end");
        }
        if (count > LONGEST) {
            throw damaged("has an entry of " + count + " bytes");
        }
        var part =
                isAtHand(offset, count)
                        ? front.slice((int) offset, (int) count)
                        : rest.read(offset, (int) count);
        return part.order(ByteOrder.LITTLE_ENDIAN);
    }
}
