package turtlelab.node.storage;

import org.h2.mvstore.MVStore;
import org.jspecify.annotations.Nullable;

/**
 * The pins that keep two commits intact on disk: the newest and the last synced one. <p>MVStore reuses the space of dead chunks. If it reused chunks of the last <em>synced</em> commit, a power loss could leave neither that commit (overwritten) nor a newer one (not synced). So each of these commits pins a store version until it is superseded.
 */
final class SyncPins {
    private final MVStore store;
    private Commit newest;
    private Commit durable;
    private @Nullable Commit underWay;

    SyncPins(MVStore store, Mark found) {
        this.store = store;
        this.newest = new Commit(found, store.registerVersionUsage());
        this.durable = newest;
    }

    synchronized Mark committed() {
        return newest.mark;
    }

    synchronized Mark durable() {
        return durable.mark;
    }

    synchronized void committed(Mark mark) {
        var before = newest;
        newest = new Commit(mark, store.registerVersionUsage());
        release(before);
    }

    Mark sync() {
        var target = begin();
        store.sync();
        return done(target);
    }

    private synchronized Commit begin() {
        underWay = newest;
        return newest;
    }

    private synchronized Mark done(Commit target) {
        var before = durable;
        durable = target;
        underWay = null;
        if (before != target) {
            release(before);
        }
        return target.mark;
    }

    private void release(Commit commit) {
        if (commit != newest && commit != durable && commit != underWay) {
            store.deregisterVersionUsage(commit.counter);
        }
    }

    /**
 * Compared by identity, since two commits may have the same metadata.
 */
    private static final class Commit {
        private final Mark mark;
        private final MVStore.TxCounter counter;

        Commit(Mark mark, MVStore.TxCounter counter) {
            this.mark = mark;
            this.counter = counter;
        }
    }
}
