package turtlelab.node.base;

import java.time.Duration;
import java.time.Instant;

/** The port to both clocks. Production reads the machine's; tests move it by hand. */
public interface Time {
    /** The machine's clocks. */
    Time SYSTEM =
            new Time() {
                @Override
                public long nanos() {
                    return System.nanoTime();
                }

                @Override
                public Instant now() {
                    return Instant.now();
                }
            };

    /** Monotonic nanoseconds from an arbitrary origin; for deadlines and durations only. */
    long nanos();

    /** The wall clock; for what users see (expirations, time stamps), never for deadlines. */
    Instant now();

    /**
     * The time in which members agree: of ticks, leases and the deadlines of requests. It is this
     * one, unless a lab can slow it down; sockets and disks never go by it.
     */
    default Time ofCluster() {
        return this;
    }

    /** Whether the time of the cluster runs slower than the machine's now, or stands. */
    default boolean isSlowed() {
        return false;
    }

    /** The monotonic reading at which {@code wait} from now is over. */
    default long deadline(Duration wait) {
        return nanos() + wait.toNanos();
    }

    /** Whether a reading made by {@link #deadline} has passed. */
    default boolean isPast(long deadlineNanos) {
        return nanos() - deadlineNanos >= 0;
    }
}
