package turtlelab.node.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * One of a file's two meta pages; the one with the newer transaction is valid.
 *
 * @param root the page of the tree whose entries are the buckets
 * @param freeList the page that lists unused pages; {@link #NO_FREE_LIST} where none is kept
 * @param pages how many the database has; the file may be longer
 */
record BoltMeta(int pageSize, long root, long freeList, long pages, long transaction) {
    static final long NO_FREE_LIST = -1;

    /** The size including the page header. */
    static final int BYTES = 80;

    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int CHECKSUM_AT = BYTES - Long.BYTES;
    private static final int MIN_PAGE_SIZE = 512;
    private static final int MAX_PAGE_SIZE = 1 << 20;
    private static final long FNV_START = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    static boolean hasMagic(ByteBuffer page) {
        return page.limit() >= BoltPage.HEADER + Integer.BYTES
                && page.order(ByteOrder.LITTLE_ENDIAN).getInt(BoltPage.HEADER) == MAGIC;
    }

    static BoltMeta read(int id, ByteBuffer page) throws CorruptBoltException {
        if (!hasMagic(page) || page.getLong(CHECKSUM_AT) != checksum(page)) {
            throw new CorruptBoltException("page " + id + " has a wrong checksum");
        }
        var version = page.position(BoltPage.HEADER + Integer.BYTES).getInt();
        var pageSize = page.getInt();
        if (version != VERSION) {
            throw new CorruptBoltException("page " + id + " has the unknown version " + version);
        }
        if (pageSize < MIN_PAGE_SIZE || pageSize > MAX_PAGE_SIZE) {
            throw new CorruptBoltException("page " + id + " has a page size of " + pageSize + " bytes");
        }
        page.getInt(); // flags
        var root = page.getLong();
        page.getLong(); // the root's sequence
        return new BoltMeta(pageSize, root, page.getLong(), page.getLong(), page.getLong());
    }

    /** Encodes it as the page with this ID. */
    ByteBuffer page(int id) {
        var page = BoltPage.blank(id, BoltPage.META, 0, 1);
        page.putInt(MAGIC)
                .putInt(VERSION)
                .putInt(pageSize)
                .putInt(0)
                .putLong(root)
                .putLong(0);
        page.putLong(freeList).putLong(pages).putLong(transaction);
        return page.putLong(checksum(page)).clear();
    }

    /** FNV-1a of the bytes between the page header and the checksum. */
    private static long checksum(ByteBuffer page) {
        var sum = FNV_START;
        for (int at = BoltPage.HEADER; at < CHECKSUM_AT; at++) {
            sum = (sum ^ (page.get(at) & 0xff)) * FNV_PRIME;
        }
        return sum;
    }
}
