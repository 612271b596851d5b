package turtlelab.node.base;

import java.time.Duration;
import java.time.Instant;

/** A source of monotonic and wall-clock time: the system's in production, manual in tests. */
public interface TimeSource {
    /** The machine's clocks. */
    TimeSource SYSTEM = new TimeSource() {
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
     * The clock for Raft ticks, leases and request deadlines. It is this one, unless a lab can slow
     * it down; sockets and disks never use it.
     */
    default TimeSource ofCluster() {
        return this;
    }

    /** Whether the cluster's clock is currently slowed or paused. */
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
