package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import turtlelab.node.base.Bytes;

/**
 * A reader that validates a bbolt file while reading it. Nested buckets are rejected: etcd has
 * none. The caller keeps ownership of the channel.
 */
public final class BoltFile {
    /** A bucket header: its root page, or 0 if its only leaf follows inline; and a sequence. */
    static final int BUCKET_HEADER = 16;

    private final FileChannel file;
    private final BoltMeta meta;

    private BoltFile(FileChannel file, BoltMeta meta) {
        this.file = file;
        this.meta = meta;
    }

    /** Whether these first bytes of a file have bbolt's magic number. */
    public static boolean hasMagic(Bytes front) {
        return BoltMeta.hasMagic(front.asByteBuffer());
    }

    /**
     * Reads the two meta pages.
     *
     * @throws CorruptBoltException when they are corrupt, or the file is shorter than they state
     */
    public static BoltFile open(FileChannel file) throws IOException {
        var meta = newest(file);
        if (meta.pages() < 0 || meta.pages() > Integer.MAX_VALUE) {
            throw new CorruptBoltException("it claims to have " + meta.pages() + " pages");
        }
        var opened = new BoltFile(file, meta);
        if (file.size() < opened.size()) {
            throw new CorruptBoltException(
                    "it is truncated after %d of %d bytes".formatted(file.size(), opened.size()));
        }
        return opened;
    }

    /**
     * Requires both meta pages: bbolt falls back to the other one, which may silently be older
     * data.
     */
    private static BoltMeta newest(FileChannel file) throws IOException {
        var first = BoltMeta.read(0, BoltPageReader.read(file, 0, BoltMeta.BYTES));
        var second = BoltMeta.read(1, BoltPageReader.read(file, first.pageSize(), BoltMeta.BYTES));
        if (first.pageSize() != second.pageSize()) {
            throw new CorruptBoltException("its meta pages have different page sizes");
        }
        return Long.compareUnsigned(second.transaction(), first.transaction()) > 0 ? second : first;
    }

    /** Bytes of the database, free pages included. */
    public long size() {
        return meta.pages() * meta.pageSize();
    }

    /** Whether the file was written to since it was opened; pages may then have been reused. */
    public boolean hasChanged() throws IOException {
        return !newest(file).equals(meta);
    }

    /**
     * Passes all content to the sink.
     *
     * @throws CorruptBoltException at the first corrupt page, possibly after partial output
     */
    public void read(BoltSink sink) throws IOException {
        var pageReader = new BoltPageReader(file, meta);
        BoltTreeWalker.Visitor buckets = (name, value, isBucket) -> {
            if (!isBucket || value.length() < BUCKET_HEADER) {
                throw new CorruptBoltException("an entry is outside of all buckets");
            }
            sink.bucket(name);
            new BoltTreeWalker(pageReader, entries(sink)).from(root(pageReader, value.asByteBuffer()));
        };
        new BoltTreeWalker(pageReader, buckets).from(pageReader.load(meta.root()));
        pageReader.checkFreeList();
    }

    private static BoltTreeWalker.Visitor entries(BoltSink sink) {
        return (key, value, isBucket) -> {
            if (isBucket) {
                throw new IOException("it has a bucket inside a bucket, so it is not etcd's");
            }
            sink.entry(key, value);
        };
    }

    private static BoltPage root(BoltPageReader pageReader, ByteBuffer bucket) throws IOException {
        var id = bucket.order(ByteOrder.LITTLE_ENDIAN).getLong();
        return id != 0
                ? pageReader.load(id)
                : BoltPage.inline(
                        "an inline bucket", bucket.position(BUCKET_HEADER).slice());
    }
}
