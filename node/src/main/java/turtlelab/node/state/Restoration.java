package turtlelab.node.state;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;
import turtlelab.node.state.alarm.Alarms;
import turtlelab.node.state.kv.KvStore;
import turtlelab.node.state.kv.KvTables;
import turtlelab.node.storage.ImageSink;
import turtlelab.node.storage.Mark;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.Table;

/**
 * A sink that restores another cluster's snapshot into a new storage, as the initial state of a new cluster. Keys of both APIs and leases are kept; member names, alarms and the cluster version are dropped.
 */
public final class Restoration implements ImageSink {
    private static final Set<String> OF_MEMBERS = Set.of(MemberRecords.TABLE, Alarms.TABLE);

    /**
 * MVStore reuses a commit buffer of up to 4 MiB; a larger one is reallocated each time.
 */
    private static final long COMMIT_BYTES = Math.min(HeapShares.UNCOMMITTED, 2 << 20);

    private final Storage storage;
    private @Nullable Table table;
    private String name = "";
    private long revision = KvStore.FIRST_REVISION;

    /**
 * Restores into an empty storage, which the caller still owns.
 */
    public Restoration(Storage storage) {
        this.storage = storage;
    }

    @Override
    public void header(Mark mark) {}

    @Override
    public void table(String name) {
        this.name = name;
        table = OF_MEMBERS.contains(name) ? null : storage.table(name);
    }

    @Override
    public void entry(Bytes key, Bytes value) {
        if (table != null) {
            table.put(key, value);
            revision = Math.max(revision, KvTables.revisionIn(name, key, value));
        }
        if (storage.uncommittedBytes() > COMMIT_BYTES) {
            storage.commit(Mark.ORIGIN);
        }
    }

    /**
 * Completes the restore; durable on return.
 * @param mark the new cluster's initial log position
 * @param skipped how far to bump the revision
 * @param compacted whether to mark all revisions as compacted
 * @return the new cluster's initial revision
 */
    public long finish(Mark mark, long skipped, boolean compacted) {
        if (skipped > 0 || compacted) { // opening the store reads all of it once more
            KvStore.open(storage).skip(skipped, compacted);
        }
        storage.commit(mark);
        storage.sync();
        return revision + skipped;
    }
}
