package turtlelab.node.night;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import turtlelab.node.night.cluster.Conviction;

/**
 * A retry loop for calls that fail while members start or a leader is elected.
 */
final class Patience {
    private static final int SECONDS = 60;

    private Patience() {}

    /** Throws a {@link StatusRuntimeException} when it is refused. */
    @FunctionalInterface
    interface Call {
        void make();
    }

    /**
 * Retries until the call succeeds.
 * @param what a description for the timeout error
 */
    static void with(String what, Call call) throws Conviction, InterruptedException {
        long from = System.nanoTime();
        while (true) {
            try {
                call.make();
                return;
            } catch (StatusRuntimeException e) {
                if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(SECONDS)) {
                    throw new Conviction(
                            "%s is refused for %d s: %s".formatted(what, SECONDS, e.getMessage()));
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }
}
