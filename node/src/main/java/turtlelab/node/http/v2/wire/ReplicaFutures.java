package turtlelab.node.http.v2.wire;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A helper that blocks a request's thread on a replica future. The replica enforces the deadline;
 * the timeout here only guards against a future that never completes.
 */
public final class ReplicaFutures {
    private static final long TIMEOUT_SECONDS = 60;

    private ReplicaFutures() {}

    public static <T> T awaitOr(CompletableFuture<T> future, Supplier<T> onTimeout) throws InterruptedException {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return onTimeout.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the replica failed", e.getCause());
        }
    }
}
