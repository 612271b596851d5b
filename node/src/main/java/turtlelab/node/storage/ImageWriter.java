package turtlelab.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;

/**
 * A receiver of a snapshot while the old state keeps running. It writes a separate file, validates and syncs it, then renames it over the old one, so a crash leaves either the old or the new state. One thread at a time.
 */
public final class ImageWriter implements AutoCloseable {
    private final @Nullable Place target;
    private final @Nullable Place beside;
    private final Mark expected;
    private final Storage incoming;
    private final ImageFormat.Decoder decoder;
    private boolean sealed;
    private boolean installed;

    private ImageWriter(@Nullable Place target, Mark expected) throws IOException {
        this.target = target;
        this.expected = expected;
        this.beside = target == null ? null : target.incoming();
        this.incoming = beside == null ? Storage.inMemory() : begin(beside);
        this.decoder = new ImageFormat.Decoder(new Filling());
    }

    /**
 * Prepares to replace a storage by a snapshot with the given metadata.
 */
    public static ImageWriter replacing(Storage old, Mark expected) throws IOException {
        var writer = new ImageWriter(old.place(), expected);
        old.provenance()
                .map(it -> it.withSnapshot(expected.index()))
                .ifPresent(writer.incoming::setProvenance);
        return writer;
    }

    /**
 * Writes the next bytes of the snapshot.
 * @throws IOException if they are damaged or the disk fails; the old state is unchanged
 */
    public void write(ByteBuffer bytes) throws IOException {
        try {
            decoder.write(bytes);
            if (incoming.uncommittedBytes() > HeapShares.UNCOMMITTED) {
                incoming.commit(Mark.ORIGIN);
            }
        } catch (MVStoreException e) {
            throw new IOException(e);
        }
    }

    /**
 * Checks that the snapshot is complete and syncs its temporary file.
 * @throws IOException if the snapshot is damaged or truncated
 */
    public void seal() throws IOException {
        ImageFormat.require(decoder.complete(), "it is incomplete");
        try {
            incoming.commit(expected);
            incoming.sync();
        } catch (MVStoreException e) {
            throw new IOException(e);
        }
        sealed = true;
    }

    /**
 * Replaces the old file with the complete snapshot.
 * @return the new storage; the caller must retire the old one, which is still open
 * @throws IOException if the snapshot is damaged or truncated; the old file is untouched
 */
    public Storage install() throws IOException {
        if (!sealed) {
            seal();
        }
        installed = true;
        if (target == null || beside == null) {
            return incoming;
        }
        incoming.close();
        target.folder().rename(beside.name(), target.name());
        target.folder().sync();
        return Storage.open(target);
    }

    /**
 * Deletes the temporary file unless it was installed.
 */
    @Override
    public void close() {
        if (installed) {
            return;
        }
        incoming.close();
        if (beside != null) {
            remove(beside);
        }
    }

    /**
 * Cleans up if opening fails, since transfers to a full disk are retried repeatedly.
 */
    private static Storage begin(Place beside) throws IOException {
        try {
            return Storage.openToFill(beside);
        } catch (IOException e) {
            remove(beside);
            throw e;
        }
    }

    private static void remove(Place beside) {
        try {
            beside.folder().delete(beside.name());
        } catch (IOException _) {
            // the next start removes it
        }
    }

    /**
 * A sink that writes the decoded entries into the new tables.
 */
    private final class Filling implements ImageSink {
        private @Nullable Table table;

        @Override
        public void header(Mark mark) throws IOException {
            ImageFormat.require(
                    mark.index() == expected.index() && mark.term() == expected.term(),
                    "it is at index " + mark.index() + ", not " + expected.index());
        }

        @Override
        public void table(String name) {
            table = incoming.table(name);
        }

        @Override
        public void entry(Bytes key, Bytes value) {
            if (table != null) {
                table.put(key, value);
            }
        }
    }
}
