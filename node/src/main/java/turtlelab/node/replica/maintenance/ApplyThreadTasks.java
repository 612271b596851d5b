package turtlelab.node.replica.maintenance;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An executor of tasks on the apply thread, between two batches, with a future for each result. */
record ApplyThreadTasks(MaintenanceAccess replica) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    CompletableFuture<Void> run(Runnable action) {
        return get(
                () -> {
                    action.run();
                    return null;
                },
                _ -> {});
    }

    /**
     * Computes a value on the apply thread.
     *
     * @param discard receives the value if the caller no longer waits
     */
    <T> CompletableFuture<T> get(Supplier<T> source, Consumer<T> discard) {
        var result = new CompletableFuture<T>();
        var accepted = replica.betweenBatches(() -> {
            var value = source.get();
            if (!result.complete(value)) {
                discard.accept(value);
            }
        });
        if (!accepted) {
            result.completeExceptionally(new RejectedExecutionException("the member is stopping or overloaded"));
        }
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
