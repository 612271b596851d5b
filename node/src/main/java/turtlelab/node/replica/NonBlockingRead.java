package turtlelab.node.replica;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A way to read the state on a thread that must not wait while a snapshot is loaded, such as an event loop. */
public final class NonBlockingRead {
    private static final ScopedValue<Boolean> ACTIVE = ScopedValue.newInstance();

    private NonBlockingRead() {}

    /** Returns the result of a read, or empty if it would have to wait. */
    public static <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(ScopedValue.where(ACTIVE, true).call(read::get));
        } catch (WouldBlockException _) {
            return Optional.empty();
        }
    }

    /** Reads on this thread if that needs no wait, and otherwise on a thread that may wait. */
    public static <T> CompletableFuture<T> runOrHandOff(Supplier<T> read, Executor blocking) {
        return attempt(read)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.supplyAsync(read, blocking));
    }

    /** Ends the attempt that this thread is making, if any. */
    static void abandonAttempt() {
        if (ACTIVE.isBound()) {
            throw new WouldBlockException();
        }
    }

    private static final class WouldBlockException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WouldBlockException() {
            super(null, null, false, false);
        }
    }
}
