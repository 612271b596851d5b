package turtlelab.node.replica.upkeep;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One defragmentation, in rounds. Each round rewrites some live data, syncs it, and only then releases free space at the end of the file, so data of the last durable commit is never moved. Stops when rounds no longer shrink the file.
 */
final class Defragmentation {
    private static final int REWRITE_BYTES = 4 << 20;
    private static final int MOST_ROUNDS = 10_000;
    private static final int MOST_IDLE_ROUNDS = 2;

    private final Inside inside;
    private final Errands errands;
    private final Executor aside;
    private long smallest = Long.MAX_VALUE;
    private int rounds;
    private int idle;

    /**
 * 
 * @param aside runs the slow steps
 */
    Defragmentation(Inside inside, Errands errands, Executor aside) {
        this.inside = inside;
        this.errands = errands;
        this.aside = aside;
    }

    CompletableFuture<Void> run() {
        return errands.run(this::gather)
                .thenRunAsync(inside::sync, aside)
                .thenCompose(_ -> errands.run(() -> inside.shrink()))
                .thenComposeAsync(_ -> next(), aside);
    }

    private void gather() {
        inside.storage().rewrite(REWRITE_BYTES);
        inside.commit();
    }

    private CompletableFuture<Void> next() {
        var size = inside.storage().size().allocated();
        idle = size < smallest ? 0 : idle + 1;
        smallest = Math.min(smallest, size);
        return ++rounds < MOST_ROUNDS && idle < MOST_IDLE_ROUNDS
                ? run()
                : CompletableFuture.completedFuture(null);
    }
}
