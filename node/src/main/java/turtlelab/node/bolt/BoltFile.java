package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import turtlelab.node.base.Bytes;

/**
 * A reader that validates a bbolt file while reading it. Nested buckets are rejected: etcd has none. The caller keeps ownership of the channel.
 */
public final class BoltFile {
    /**
 * A bucket header: its root page, or 0 if its only leaf follows inline; and a sequence.
 */
    static final int BUCKET_HEAD = 16;

    private final FileChannel file;
    private final Meta meta;

    private BoltFile(FileChannel file, Meta meta) {
        this.file = file;
        this.meta = meta;
    }

    /**
 * Whether these first bytes of a file have bbolt's magic number.
 */
    public static boolean beginsWith(Bytes front) {
        return Meta.hasMagic(front.asByteBuffer());
    }

    /**
 * Reads the two meta pages.
 * @throws Damaged when they are corrupt, or the file is shorter than they state
 */
    public static BoltFile open(FileChannel file) throws IOException {
        var meta = newest(file);
        if (meta.pages() < 0 || meta.pages() > Integer.MAX_VALUE) {
            throw new Damaged("it claims to have " + meta.pages() + " pages");
        }
        var opened = new BoltFile(file, meta);
        if (file.size() < opened.size()) {
            throw new Damaged(
                    "it is truncated after %d of %d bytes"
                            .formatted(file.size(), opened.size()));
        }
        return opened;
    }

    /**
 * Requires both meta pages: bbolt falls back to the other one, which may silently be older data.
 */
    private static Meta newest(FileChannel file) throws IOException {
        var first = Meta.read(0, Pages.read(file, 0, Meta.BYTES));
        var second = Meta.read(1, Pages.read(file, first.pageSize(), Meta.BYTES));
        if (first.pageSize() != second.pageSize()) {
            throw new Damaged("its meta pages have different page sizes");
        }
        return Long.compareUnsigned(second.transaction(), first.transaction()) > 0 ? second : first;
    }

    /** Bytes of the database, free pages included. */
    public long size() {
        return meta.pages() * meta.pageSize();
    }

    /**
 * Whether the file was written to since it was opened; pages may then have been reused.
 */
    public boolean hasChanged() throws IOException {
        return !newest(file).equals(meta);
    }

    /**
 * Passes all content to the sink.
 * @throws Damaged at the first corrupt page, possibly after partial output
 */
    public void read(BoltSink sink) throws IOException {
        var pages = new Pages(file, meta);
        TreeWalk.Visitor buckets =
                (name, value, isBucket) -> {
                    if (!isBucket || value.length() < BUCKET_HEAD) {
                        throw new Damaged("an entry is outside of all buckets");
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
                : Page.inline("an inline bucket", bucket.position(BUCKET_HEAD).slice());
    }
}
