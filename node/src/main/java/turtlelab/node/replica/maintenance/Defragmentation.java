package turtlelab.node.replica.maintenance;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One defragmentation, in rounds. Each round rewrites some live data, syncs it, and only then
 * releases free space at the end of the file, so data of the last durable commit is never moved.
 * Stops when rounds no longer shrink the file, make its chunks fuller or close a gap between them.
 */
final class Defragmentation {
    private static final int REWRITE_BYTES = 4 << 20;
    private static final int MAX_ROUNDS = 10_000;
    private static final int MAX_IDLE_ROUNDS = 2;

    private final MaintenanceAccess replica;
    private final ApplyThreadTasks applyTasks;
    private final Executor background;
    private long smallest = Long.MAX_VALUE;
    private long leastFragmented = Long.MAX_VALUE;
    private long mostPacked;
    private int rounds;
    private int idle;

    /**
     * @param background runs the slow steps
     */
    Defragmentation(MaintenanceAccess replica, ApplyThreadTasks applyTasks, Executor background) {
        this.replica = replica;
        this.applyTasks = applyTasks;
        this.background = background;
    }

    CompletableFuture<Void> run() {
        return applyTasks
                .run(this::rewrite)
                .thenRunAsync(replica::sync, background)
                .thenCompose(_ -> applyTasks.run(this::shrink))
                .thenComposeAsync(_ -> next(), background);
    }

    private void rewrite() {
        replica.storage().rewrite(REWRITE_BYTES);
        replica.commit();
    }

    private void shrink() {
        replica.shrink();
        var storage = replica.storage();
        long size = storage.size().allocated();
        long fragmented = storage.fragmentedBytes();
        long packed = storage.packedBytes();
        if (size < smallest || fragmented < leastFragmented || packed > mostPacked) {
            idle = 0;
            smallest = Math.min(smallest, size);
            leastFragmented = Math.min(leastFragmented, fragmented);
            mostPacked = packed; // A rewrite opens new gaps, so this may decrease.
        } else {
            idle++;
        }
    }

    private CompletableFuture<Void> next() {
        return ++rounds < MAX_ROUNDS && idle < MAX_IDLE_ROUNDS ? run() : CompletableFuture.completedFuture(null);
    }
}
