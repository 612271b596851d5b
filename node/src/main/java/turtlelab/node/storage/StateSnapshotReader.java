package turtlelab.node.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.RootReference;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;

/**
 * A pinned snapshot of all tables as a byte stream in {@link StateSnapshotFormat}, read once,
 * sequentially, by one thread. At most one entry is in the heap at a time.
 */
public final class StateSnapshotReader implements AutoCloseable {
    private final Runnable unpin;
    private final SnapshotMetadata metadata;
    private final List<Content> contents;
    private final Iterator<Content> tables;
    private final StateSnapshotFormat.Encoder encoder = new StateSnapshotFormat.Encoder();
    private @Nullable Cursor<byte[], byte[]> entries;
    private Runnable whenClosed = () -> {};
    private boolean finished;

    StateSnapshotReader(Runnable unpin, SnapshotMetadata metadata, List<Content> contents) {
        this.unpin = unpin;
        this.metadata = metadata;
        this.contents = contents;
        this.tables = contents.iterator();
        encoder.header(metadata);
    }

    /** The snapshot's log position and membership. */
    public SnapshotMetadata metadata() {
        return metadata;
    }

    /** Iterates over one table from its start, independently of the stream position. */
    public StorageTable.Entries entries(String table) {
        return contents.stream()
                .filter(it -> it.name.equals(table))
                .findFirst()
                .map(it -> new StorageTable.Entries(it.entries()))
                .orElseThrow(() -> new IllegalArgumentException("no table " + table));
    }

    /** A new reader of this snapshot without these tables; valid while this one is open. */
    public StateSnapshotReader without(Set<String> names) {
        var rest = contents.stream().filter(it -> !names.contains(it.name)).toList();
        return new StateSnapshotReader(() -> {}, metadata, rest);
    }

    /** Puts the next bytes into the buffer; returns their number, -1 at the end. */
    public int read(ByteBuffer into) {
        var before = into.position();
        while (into.hasRemaining() && (encoder.take(into) || encodeMore())) {}
        var count = into.position() - before;
        return count == 0 && into.hasRemaining() ? -1 : count;
    }

    /** Sets an action to run on close. */
    public StateSnapshotReader whenClosed(Runnable next) {
        whenClosed = next;
        return this;
    }

    @Override
    public void close() {
        unpin.run();
        whenClosed.run();
    }

    private boolean encodeMore() {
        if (entries != null && entries.hasNext()) {
            var key = entries.next();
            encoder.entry(Bytes.wrap(key), Bytes.wrap(entries.getValue()));
        } else if (tables.hasNext()) {
            var table = tables.next();
            entries = table.entries();
            encoder.table(table.name);
        } else if (finished) {
            return false;
        } else {
            encoder.end();
            finished = true;
        }
        return true;
    }

    /** The roots are immutable, so this fixes the snapshot's content. */
    static List<Content> contents(Storage storage, MVStore store) {
        var contents = new ArrayList<Content>();
        for (var name : store.getMapNames().stream().sorted().toList()) {
            if (!name.startsWith(Storage.INTERNAL_PREFIX)) {
                var map = storage.table(name).map();
                contents.add(new Content(name, map.flushAndGetRoot()));
            }
        }
        return contents;
    }

    /** A table at the time of the snapshot. */
    record Content(String name, RootReference<byte[], byte[]> root) {
        Cursor<byte[], byte[]> entries() {
            return new Cursor<>(root, null, null);
        }
    }
}
