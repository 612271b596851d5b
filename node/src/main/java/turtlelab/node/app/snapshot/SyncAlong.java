package turtlelab.node.app.snapshot;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A helper that syncs in the background while a storage is filled, so that the final sync is short. Only that one is checked: after a failed sync, a storage fails all later ones.
 */
final class SyncAlong implements AutoCloseable {
    static final long STEP_BYTES = 32 << 20;

    private final LongSupplier written;
    private final Runnable sync;
    private CompletableFuture<?> underWay = CompletableFuture.completedFuture(null);
    private long begunAt;

    SyncAlong(LongSupplier written, Runnable sync) {
        this.written = written;
        this.sync = sync;
    }

    /**
 * Starts a sync if enough has been written and none is running.
 */
    void keepUp() {
        if (underWay.isDone() && written.getAsLong() - begunAt >= STEP_BYTES) {
            begunAt = written.getAsLong();
            underWay = CompletableFuture.runAsync(sync, Thread.ofPlatform().name("storage")::start);
        }
    }

    @Override
    public void close() {
        var _ = underWay.exceptionally(_ -> null).join();
    }
}
