package turtlelab.node.replica.maintenance;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.zip.Checksum;
import turtlelab.node.state.KvHash;
import turtlelab.node.state.corruption.StateHashes;
import turtlelab.node.state.mvcc.KvTables;
import turtlelab.node.storage.StateSnapshotReader;

/**
 * Maintenance operations on this member's local state. None needs a quorum or blocks the caller.
 * Slow ones run on one thread with a short queue; when it is full they fail with {@link
 * java.util.concurrent.RejectedExecutionException}.
 */
public interface Maintenance {
    /** A checksum of the v3 key space up to a revision; 0 for the newest. */
    CompletableFuture<KvHash> kvHash(long revision);

    /** The hash that clients see. Members compare {@link #kvHash}, as earlier releases do. */
    CompletableFuture<KvHash> etcdHash(long revision, BiConsumer<Checksum, KvTables.Version> encoder);

    /** A checksum of all replicated state, at an unspecified moment. */
    CompletableFuture<Integer> hash();

    /**
     * The local hashes at a checkpoint; empty if this member skipped that entry or does not reach
     * it in time.
     */
    CompletableFuture<Optional<StateHashes>> stateHashes(StateHashes.Request request);

    /** The gate that decides whether the local state may be served. */
    CorruptionGate corruptionGate();

    /**
     * A pinned snapshot of the whole state, which the caller must close. It retains disk space
     * until then.
     */
    CompletableFuture<StateSnapshotReader> snapshot();

    /** Completes when all compacted revisions have been physically removed on this member. */
    CompletableFuture<Void> compacted();

    /** Shrinks the state file to its live data; requests continue meanwhile. */
    CompletableFuture<Void> defragment();

    /** Durations of these operations since startup. */
    MaintenanceMetrics metrics();
}
