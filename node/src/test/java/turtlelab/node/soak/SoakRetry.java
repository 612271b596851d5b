package turtlelab.node.soak;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import turtlelab.common.base.TestTimeouts;
import turtlelab.node.soak.cluster.SoakViolationException;

/** A retry loop for calls that fail while members start or a leader is elected. */
final class SoakRetry {
    private static final int TIMEOUT_SECONDS = TestTimeouts.seconds(60);

    private SoakRetry() {}

    /** Throws a {@link StatusRuntimeException} when it is refused. */
    @FunctionalInterface
    interface Call {
        void make();
    }

    /**
     * Retries until the call succeeds.
     *
     * @param what a description for the timeout error
     */
    static void run(String what, Call call) throws SoakViolationException, InterruptedException {
        long from = System.nanoTime();
        while (true) {
            try {
                call.make();
                return;
            } catch (StatusRuntimeException e) {
                if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                    throw new SoakViolationException(
                            "%s is refused for %d s: %s".formatted(what, TIMEOUT_SECONDS, e.getMessage()));
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }
}
