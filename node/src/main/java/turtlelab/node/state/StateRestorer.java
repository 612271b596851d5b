package turtlelab.node.state;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.HeapShares;
import turtlelab.node.state.alarm.AlarmStore;
import turtlelab.node.state.mvcc.KvStore;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.StateSnapshotSink;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.StorageTable;

/**
 * A sink that restores another cluster's snapshot into a new storage, as the initial state of a new
 * cluster. Keys of both APIs and leases are kept; member names, alarms and the cluster version are
 * dropped.
 */
public final class StateRestorer implements StateSnapshotSink {
    private static final Set<String> MEMBER_TABLES = Set.of(MemberRecords.TABLE, AlarmStore.TABLE);

    /** MVStore reuses a commit buffer of up to 4 MiB; a larger one is reallocated each time. */
    private static final long COMMIT_BYTES = Math.min(HeapShares.UNCOMMITTED, 2 << 20);

    private final Storage storage;
    private @Nullable StorageTable table;
    private String name = "";
    private long revision = KvStore.FIRST_REVISION;

    /** Restores into an empty storage, which the caller still owns. */
    public StateRestorer(Storage storage) {
        this.storage = storage;
    }

    @Override
    public void header(SnapshotMetadata mark) {}

    @Override
    public void table(String name) {
        this.name = name;
        table = MEMBER_TABLES.contains(name) ? null : storage.table(name);
    }

    @Override
    public void entry(Bytes key, Bytes value) {
        if (table != null) {
            table.put(key, value);
            revision = Math.max(revision, KvTables.revisionIn(name, key, value));
        }
        if (storage.uncommittedBytes() > COMMIT_BYTES) {
            storage.commit(SnapshotMetadata.ORIGIN);
        }
    }

    /**
     * Completes the restore; durable on return.
     *
     * @param mark the new cluster's initial log position
     * @param skipped how far to bump the revision
     * @param compacted whether to mark all revisions as compacted
     * @return the new cluster's initial revision
     */
    public long finish(SnapshotMetadata mark, long skipped, boolean compacted) {
        if (skipped > 0 || compacted) { // opening the store reads all of it once more
            KvStore.open(storage).bumpRevision(skipped, compacted);
        }
        storage.commit(mark);
        storage.sync();
        return revision + skipped;
    }
}
