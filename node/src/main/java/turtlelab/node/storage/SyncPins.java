package turtlelab.node.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * The pins that keep two commits intact on disk: the newest and the last synced one.
 *
 * <p>MVStore reuses the space of dead chunks. If it reused chunks of the last <em>synced</em>
 * commit, a power loss could leave neither that commit (overwritten) nor a newer one (not synced).
 * So each of these commits pins a store version until it is superseded.
 */
final class SyncPins {
    private final MVStore store;

    @GuardedBy("this")
    private Commit newest;

    @GuardedBy("this")
    private Commit durable;

    @GuardedBy("this")
    private @Nullable Commit syncing;

    SyncPins(MVStore store, SnapshotMetadata found) {
        this.store = store;
        this.newest = new Commit(found, store.registerVersionUsage());
        this.durable = newest;
    }

    synchronized SnapshotMetadata committed() {
        return newest.metadata;
    }

    synchronized SnapshotMetadata durable() {
        return durable.metadata;
    }

    synchronized void committed(SnapshotMetadata metadata) {
        var before = newest;
        newest = new Commit(metadata, store.registerVersionUsage());
        release(before);
    }

    SnapshotMetadata sync() {
        var target = begin();
        store.sync();
        return done(target);
    }

    private synchronized Commit begin() {
        syncing = newest;
        return newest;
    }

    private synchronized SnapshotMetadata done(Commit target) {
        var before = durable;
        durable = target;
        syncing = null;
        if (before != target) {
            release(before);
        }
        return target.metadata;
    }

    @GuardedBy("this")
    private void release(Commit commit) {
        if (commit != newest && commit != durable && commit != syncing) {
            store.deregisterVersionUsage(commit.counter);
        }
    }

    /** Compared by identity, since two commits may have the same metadata. */
    private static final class Commit {
        private final SnapshotMetadata metadata;
        private final MVStore.TxCounter counter;

        Commit(SnapshotMetadata metadata, MVStore.TxCounter counter) {
            this.metadata = metadata;
            this.counter = counter;
        }
    }
}
