package turtlelab.node.app.snapshot;

import java.util.concurrent.CompletableFuture;
import turtlelab.node.storage.Storage;

/**
 * Keeps the disk at work while a storage is filled, so that the last sync has little left to do.
 * Only that last one counts: a storage whose sync has failed fails all later ones.
 */
final class SyncAlong implements AutoCloseable {
    private static final long STEP_BYTES = 32 << 20;

    private final Storage storage;
    private CompletableFuture<?> underWay = CompletableFuture.completedFuture(null);
    private long begunAt;

    SyncAlong(Storage storage) {
        this.storage = storage;
    }

    /** Begins a sync, if enough has been written and none is under way. */
    void keepUp() {
        if (underWay.isDone() && storage.liveBytes() - begunAt >= STEP_BYTES) {
            begunAt = storage.liveBytes();
            underWay =
                    CompletableFuture.runAsync(
                            storage::sync, Thread.ofPlatform().name("storage")::start);
        }
    }

    @Override
    public void close() {
        var _ = underWay.exceptionally(_ -> null).join();
    }
}
