package turtlelab.node.replica.upkeep;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An executor of tasks on the apply thread, between two batches, with a future for each result.
 */
record Errands(Inside inside) {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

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
 * @param unwanted receives the value if the caller no longer waits
 */
    <T> CompletableFuture<T> get(Supplier<T> source, Consumer<T> unwanted) {
        var answer = new CompletableFuture<T>();
        var taken =
                inside.betweenBatches(
                        () -> {
                            var got = source.get();
                            if (!answer.complete(got)) {
                                unwanted.accept(got);
                            }
                        });
        if (!taken) {
            answer.completeExceptionally(
                    new RejectedExecutionException("the member is stopping or overloaded"));
        }
        return answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
}
