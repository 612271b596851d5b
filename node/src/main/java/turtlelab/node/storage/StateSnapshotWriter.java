package turtlelab.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;

/**
 * A receiver of a snapshot while the old state keeps running. It writes a separate file, validates
 * and syncs it, then renames it over the old one, so a crash leaves either the old or the new
 * state. One thread at a time.
 */
public final class StateSnapshotWriter implements AutoCloseable {
    private final @Nullable StorageLocation target;
    private final @Nullable StorageLocation temporary;
    private final SnapshotMetadata expected;
    private final Storage incoming;
    private final StateSnapshotFormat.Decoder decoder;
    private boolean sealed;
    private boolean installed;

    private StateSnapshotWriter(@Nullable StorageLocation target, SnapshotMetadata expected) throws IOException {
        this.target = target;
        this.expected = expected;
        this.temporary = target == null ? null : target.incoming();
        this.incoming = temporary == null ? Storage.inMemory() : begin(temporary);
        this.decoder = new StateSnapshotFormat.Decoder(new TableSink());
    }

    /** Prepares to replace a storage by a snapshot with the given metadata. */
    public static StateSnapshotWriter replacing(Storage old, SnapshotMetadata expected) throws IOException {
        var writer = new StateSnapshotWriter(old.location(), expected);
        old.provenance().map(it -> it.withSnapshot(expected.index())).ifPresent(writer.incoming::setProvenance);
        return writer;
    }

    /**
     * Writes the next bytes of the snapshot.
     *
     * @throws IOException if they are damaged or the disk fails; the old state is unchanged
     */
    public void write(ByteBuffer bytes) throws IOException {
        try {
            decoder.write(bytes);
            if (incoming.uncommittedBytes() > HeapShares.UNCOMMITTED) {
                incoming.commit(SnapshotMetadata.ORIGIN);
            }
        } catch (MVStoreException e) {
            throw new IOException(e);
        }
    }

    /**
     * Checks that the snapshot is complete and syncs its temporary file.
     *
     * @throws IOException if the snapshot is damaged or truncated
     */
    public void seal() throws IOException {
        StateSnapshotFormat.require(decoder.complete(), "it is incomplete");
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
     *
     * @return the new storage; the caller must retire the old one, which is still open
     * @throws IOException if the snapshot is damaged or truncated; the old file is untouched
     */
    public Storage install() throws IOException {
        if (!sealed) {
            seal();
        }
        installed = true;
        if (target == null || temporary == null) {
            return incoming;
        }
        incoming.close();
        target.folder().rename(temporary.name(), target.name());
        target.folder().sync();
        return Storage.open(target);
    }

    /** Deletes the temporary file unless it was installed. */
    @Override
    public void close() {
        if (installed) {
            return;
        }
        incoming.close();
        if (temporary != null) {
            remove(temporary);
        }
    }

    /** Cleans up if opening fails, since transfers to a full disk are retried repeatedly. */
    private static Storage begin(StorageLocation temporary) throws IOException {
        try {
            return Storage.openToFill(temporary);
        } catch (IOException e) {
            remove(temporary);
            throw e;
        }
    }

    private static void remove(StorageLocation temporary) {
        try {
            temporary.folder().delete(temporary.name());
        } catch (IOException _) {
            // the next start removes it
        }
    }

    /** A sink that writes the decoded entries into the new tables. */
    private final class TableSink implements StateSnapshotSink {
        private @Nullable StorageTable table;

        @Override
        public void header(SnapshotMetadata metadata) throws IOException {
            StateSnapshotFormat.require(
                    metadata.index() == expected.index() && metadata.term() == expected.term(),
                    "it is at index " + metadata.index() + ", not " + expected.index());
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
