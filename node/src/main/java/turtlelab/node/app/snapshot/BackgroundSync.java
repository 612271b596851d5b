package turtlelab.node.app.snapshot;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A helper that syncs in the background while a storage is filled, so that the final sync is short.
 * Only that one is checked: after a failed sync, a storage fails all later ones.
 */
final class BackgroundSync implements AutoCloseable {
    static final long STEP_BYTES = 32 << 20;

    private final LongSupplier written;
    private final Runnable sync;
    private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(null);
    private long bytesAtLastSync;

    BackgroundSync(LongSupplier written, Runnable sync) {
        this.written = written;
        this.sync = sync;
    }

    /** Starts a sync if enough has been written and none is running. */
    void syncIfDue() {
        if (inFlight.isDone() && written.getAsLong() - bytesAtLastSync >= STEP_BYTES) {
            bytesAtLastSync = written.getAsLong();
            inFlight = CompletableFuture.runAsync(sync, Thread.ofPlatform().name("storage")::start);
        }
    }

    @Override
    public void close() {
        var _ = inFlight.exceptionally(_ -> null).join();
    }
}
