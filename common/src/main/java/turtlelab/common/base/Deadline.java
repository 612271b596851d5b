package turtlelab.common.base;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A point in time after which waiting ends. */
public final class Deadline {

    private final Clock time;
    private final long end;

    private Deadline(Clock time, long end) {
        this.time = time;
        this.end = end;
    }

    /** A deadline this far from now. */
    public static Deadline in(Duration length, Clock time) {
        return new Deadline(time, time.nanos() + length.toNanos());
    }

    public boolean isOver() {
        return time.nanos() - end >= 0;
    }

    /** The remaining time; zero once the deadline has passed. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, end - time.nanos()));
    }

    /**
     * Polls the condition at the given interval until it is true.
     *
     * @return whether it became true before the deadline
     */
    public boolean await(Duration interval, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (isOver()) {
                return false;
            }
            time.pause(interval);
        }
        return true;
    }
}
