package turtlelab.node.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.concurrent.TimeSlice;

/**
 * A sequential writer of a bbolt file, so that it can be streamed. The first pages refer to the
 * last ones, so a first pass computes the layout without producing any bytes.
 */
public final class BoltWriter {
    private static final int FREE_LIST = 2;

    private final Content content;
    private final long root;
    private final long pages;

    /** The file's content; it must produce the same entries on each call. */
    public interface Content {
        void writeTo(BoltSink sink) throws IOException;
    }

    /** A receiver of the file's bytes. */
    public interface Output {
        void write(ByteBuffer pages) throws IOException;
    }

    /** Computes the layout, which is slow: it iterates over all content once. */
    public BoltWriter(Content content) throws IOException {
        var layout = new Pass(null);
        this.content = content;
        this.root = layout.run(content);
        this.pages = layout.next;
    }

    /** Bytes of the file. */
    public long size() {
        return pages * BoltPage.SIZE;
    }

    public void write(Output output) throws IOException {
        for (int id = 0; id < FREE_LIST; id++) {
            output.write(new BoltMeta(BoltPage.SIZE, root, FREE_LIST, pages, id).page(id));
        }
        output.write(BoltPage.blank(FREE_LIST, BoltPage.FREE_LIST, 0, 1).clear());
        var pass = new Pass(output);
        if (pass.run(content) != root || pass.next != pages) {
            throw new IllegalStateException("the content has changed since it was laid out");
        }
    }

    /** One pass over the content; without an output it only counts pages. */
    private static final class Pass implements BoltSink, BoltTreeWriter.Allocator {
        private final @Nullable Output output;
        private final BoltTreeWriter buckets = new BoltTreeWriter(this, BoltPage.BUCKET);
        private final TimeSlice slice = new TimeSlice();
        private BoltTreeWriter entries = new BoltTreeWriter(this, 0);
        private Bytes name = Bytes.EMPTY;
        private long next = FREE_LIST + 1;

        Pass(@Nullable Output output) {
            this.output = output;
        }

        /** Returns the ID of the root page. */
        long run(Content content) throws IOException {
            content.writeTo(this);
            finishBucket();
            return buckets.finish();
        }

        @Override
        public void bucket(Bytes following) throws IOException {
            finishBucket();
            name = following;
            entries = new BoltTreeWriter(this, 0);
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            entries.add(key, new BoltValue.Encoded(value));
        }

        @Override
        public void entry(Bytes key, BoltValue value) throws IOException {
            entries.add(key, value);
        }

        @Override
        public long put(int count, BoltTreeWriter.Node node) throws IOException {
            var id = next;
            next += count;
            if (output == null) {
                slice.pauseIfExpired(); // In the second pass, the output sets the pace.
            } else {
                output.write(node.at(id));
            }
            return id;
        }

        private void finishBucket() throws IOException {
            if (!name.isEmpty()) {
                var header = ByteBuffer.allocate(BoltFile.BUCKET_HEADER).order(ByteOrder.LITTLE_ENDIAN);
                header.putLong(entries.finish());
                buckets.add(name, new BoltValue.Encoded(Bytes.wrap(header.array())));
            }
        }
    }
}
