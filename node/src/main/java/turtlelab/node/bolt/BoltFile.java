package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import turtlelab.node.base.Bytes;

/**
 * A bbolt file that is read, and checked while it is. Buckets inside buckets are refused: etcd has
 * none. The channel stays the caller's.
 */
public final class BoltFile {
    /** Of a bucket's entry: its root page, or 0 when its only leaf follows; and a sequence. */
    static final int BUCKET_HEAD = 16;

    private final FileChannel file;
    private final Meta meta;

    private BoltFile(FileChannel file, Meta meta) {
        this.file = file;
        this.meta = meta;
    }

    /** Whether a file with these first bytes claims to be one. */
    public static boolean beginsWith(Bytes front) {
        return Meta.hasMagic(front.asByteBuffer());
    }

    /**
     * Reads the first two pages.
     *
     * @throws Damaged when they are, or the file is shorter than they say
     */
    public static BoltFile open(FileChannel file) throws IOException {
        var meta = newest(file);
        if (meta.pages() < 0 || meta.pages() > Integer.MAX_VALUE) {
            throw new Damaged("it claims to have " + meta.pages() + " pages");
        }
        var opened = new BoltFile(file, meta);
        if (file.size() < opened.size()) {
            throw new Damaged(
                    "it is not whole, but ends after %d of %d bytes"
                            .formatted(file.size(), opened.size()));
        }
        return opened;
    }

    /** bbolt takes the other page when one is damaged; that may silently be older data. */
    private static Meta newest(FileChannel file) throws IOException {
        var first = Meta.read(0, Pages.read(file, 0, Meta.BYTES));
        var second = Meta.read(1, Pages.read(file, first.pageSize(), Meta.BYTES));
        if (first.pageSize() != second.pageSize()) {
            throw new Damaged("its first two pages name different sizes of pages");
        }
        return Long.compareUnsigned(second.transaction(), first.transaction()) > 0 ? second : first;
    }

    /** Bytes of the database, free pages included. */
    public long size() {
        return meta.pages() * meta.pageSize();
    }

    /** Whether somebody has written to it since it was opened: then pages may have been reused. */
    public boolean hasChanged() throws IOException {
        return !newest(file).equals(meta);
    }

    /**
     * Tells all it holds.
     *
     * @throws Damaged at the first page that is, with much told already
     */
    public void read(BoltSink sink) throws IOException {
        var pages = new Pages(file, meta);
        TreeWalk.Visitor buckets =
                (name, value, isBucket) -> {
                    if (!isBucket || value.length() < BUCKET_HEAD) {
                        throw new Damaged("an entry stands outside of all buckets");
                    }
                    sink.bucket(name);
                    new TreeWalk(pages, entries(sink)).from(root(pages, value.asByteBuffer()));
                };
        new TreeWalk(pages, buckets).from(pages.take(meta.root()));
        pages.checkTheRest();
    }

    private static TreeWalk.Visitor entries(BoltSink sink) {
        return (key, value, isBucket) -> {
            if (isBucket) {
                throw new IOException("it has a bucket inside a bucket, so it is not etcd's");
            }
            sink.entry(key, value);
        };
    }

    private static Page root(Pages pages, ByteBuffer bucket) throws IOException {
        var id = bucket.order(ByteOrder.LITTLE_ENDIAN).getLong();
        return id != 0
                ? pages.take(id)
                : Page.inline("a small bucket", bucket.position(BUCKET_HEAD).slice());
    }
}
