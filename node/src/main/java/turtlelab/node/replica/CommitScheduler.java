package turtlelab.node.replica;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import turtlelab.node.base.DurationHistogram;
import turtlelab.node.base.HeapShares;
import turtlelab.node.base.TimeSource;
import turtlelab.node.base.concurrent.SerialWorker;
import turtlelab.node.base.concurrent.WorkerFactory;
import turtlelab.node.consensus.FatalHandler;
import turtlelab.node.storage.SnapshotMetadata;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.StorageRetiredException;

/**
 * A scheduler of the state file's commits and syncs. Neither is urgent, since the WAL has
 * everything. After responding, the apply thread commits to the page cache once enough data or time
 * has accumulated. Thread {@code storage} syncs less often; the log may be truncated only up to the
 * last sync.
 */
final class CommitScheduler implements AutoCloseable {
    private static final int COMMIT_ENTRIES = 4096;
    private static final long COMMIT_NANOS = 500_000_000;
    private static final int SYNC_ENTRIES = 10_000;
    private static final long SYNC_BYTES = 32L << 20;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final long SYNC_NANOS = 2_000_000_000L;

    private final TimeSource time;
    private final FatalHandler fatal;
    private final SerialWorker thread;
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final DurationHistogram commits = DurationHistogram.ofDisk();
    private final DurationHistogram syncs = DurationHistogram.ofDisk();
    private volatile Storage storage;
    private volatile boolean broken;
    private volatile long lastCommitNanos;
    private long committedAt;
    private long syncedAt;
    private long committedIndex;
    private long syncIndex;
    private long unsyncedBytes;

    CommitScheduler(Storage storage, WorkerFactory workers, TimeSource time, FatalHandler fatal) {
        this.storage = storage;
        this.time = time;
        this.fatal = fatal;
        this.committedAt = time.nanos();
        this.syncedAt = committedAt;
        this.committedIndex = storage.metadata().index();
        this.syncIndex = committedIndex;
        this.thread = workers.worker("storage", 2);
    }

    Storage storage() {
        return storage;
    }

    /** Switches to a new file. The old one is closed once its readers are done. */
    void replace(Storage next) {
        var old = storage;
        storage = next;
        committedIndex = next.metadata().index();
        syncIndex = committedIndex;
        old.retire();
    }

    /** Whether it is time to commit what was applied up to an index. Apply thread. */
    boolean isCommitDue(long index) {
        return index - committedIndex >= COMMIT_ENTRIES
                || storage.uncommittedBytes() >= HeapShares.UNCOMMITTED
                || (index > committedIndex && time.nanos() - committedAt >= COMMIT_NANOS);
    }

    /**
     * Whether the changes are too large to wait for the end of the batch. Apply thread.
     *
     * @param unsavedBytes those that are not in the tables yet; saving copies them
     */
    boolean isOverdue(long unsavedBytes) {
        return 2 * unsavedBytes + storage.uncommittedBytes() >= 2 * HeapShares.UNCOMMITTED;
    }

    /** Commits, and has it synced when that is due. Apply thread. */
    void commit(SnapshotMetadata mark) {
        long from = time.nanos();
        unsyncedBytes += storage.uncommittedBytes();
        storage.commit(mark);
        committedAt = time.nanos();
        lastCommitNanos = committedAt - from;
        committedIndex = mark.index();
        if (isSyncDue() && syncing.compareAndSet(false, true)) {
            syncIndex = mark.index();
            unsyncedBytes = 0;
            syncedAt = committedAt;
            storage.compactChunks();
            thread.execute(this::sync);
        }
    }

    /**
     * The WAL retains whatever is not synced here, so the byte limit keeps it short with large
     * writes.
     */
    private boolean isSyncDue() {
        return committedIndex - syncIndex >= SYNC_ENTRIES
                || unsyncedBytes >= SYNC_BYTES
                || committedAt - syncedAt >= SYNC_NANOS;
    }

    long durableIndex() {
        return storage.durable().index();
    }

    /** The commits that were synced, with their sync: every commit of etcd's includes one. */
    DurationHistogram commits() {
        return commits;
    }

    DurationHistogram syncs() {
        return syncs;
    }

    /** Syncs what is committed and closes the file. */
    @Override
    public void close() {
        try {
            if (thread.shutdownAndWait(CLOSE_TIMEOUT) && !broken) {
                storage.sync();
            }
        } finally {
            storage.close();
        }
    }

    /** Leaves the file as a killed process would: with its last commit. */
    void abandon() {
        thread.shutdown();
        storage.close();
    }

    /**
     * Syncs the last commit now. Any thread but the apply thread. A failure always stops the node:
     * the OS reports it only once, and the next sync would succeed.
     */
    void syncNow() {
        var file = storage;
        synchronized (syncing) {
            try (var _ = file.pin()) {
                long from = time.nanos();
                file.sync();
                long took = time.nanos() - from;
                syncs.add(took);
                commits.add(lastCommitNanos + took);
            } catch (StorageRetiredException retired) {
                throw retired;
            } catch (RuntimeException e) {
                broken = true;
                fatal.failed("cannot sync the state file", e);
                throw e;
            }
        }
    }

    private void sync() {
        try {
            syncNow();
        } catch (RuntimeException _) {
            // The file was replaced by a durable one, or the fatal handler has been called.
        } finally {
            syncing.set(false);
        }
    }
}
