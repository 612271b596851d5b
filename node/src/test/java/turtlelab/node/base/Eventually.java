package turtlelab.node.base;

import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import turtlelab.common.base.TestTimeouts;

/** A polling wait, with a timeout, for the effects of other threads and nodes. */
public final class Eventually {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(120);
    private static final long FIRST_STEP_NANOS = 10_000_000;

    /** The backoff limit: on a busy machine, frequent polling itself causes the delay. */
    private static final long MAX_STEP_NANOS = 80_000_000;

    private Eventually() {}

    /** A condition to wait for; an exception counts as not true yet. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /** Returns once it holds; fails after two minutes. */
    public static void eventually(Condition condition) {
        eventually("what was waited for", condition);
    }

    /**
     * Returns once it holds; fails after two minutes.
     *
     * @param what a description for the failure message
     */
    public static void eventually(String what, Condition condition) {
        long deadline = TimeSource.SYSTEM.deadline(TIMEOUT);
        @Nullable Exception last = null;
        long step = FIRST_STEP_NANOS;
        while (!TimeSource.SYSTEM.isPast(deadline)) {
            try {
                if (condition.holds()) {
                    return;
                }
                last = null;
            } catch (Exception e) {
                last = e;
            }
            LockSupport.parkNanos(step);
            if (Thread.currentThread().isInterrupted()) {
                fail("interrupted before " + what + " happened", last);
            }
            step = Math.min(step + step / 4, MAX_STEP_NANOS);
        }
        fail(what + " did not happen within " + TIMEOUT, last);
    }
}
