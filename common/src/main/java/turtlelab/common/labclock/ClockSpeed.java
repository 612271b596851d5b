package turtlelab.common.labclock;

import java.time.Duration;
import java.util.Locale;

/** The speed of a lab's clock. The order of the constants is part of the clock file's format. */
public enum ClockSpeed {
    FULL(1),
    TENTH(10),
    HUNDREDTH(100),
    /** Manual mode: the clock is paused until it is stepped. */
    HAND(0);

    private final int divisor;

    ClockSpeed(int divisor) {
        this.divisor = divisor;
    }

    /** Lab seconds per host second. */
    public double rate() {
        return this == HAND ? 0 : 1.0 / divisor;
    }

    /** Converts lab time to host time; manual mode adds the maximum pause. */
    public Duration toHostTime(Duration labTime) {
        return this == HAND ? ClockMapping.MAX_PAUSE.plus(labTime) : labTime.multipliedBy(divisor);
    }

    long toLabNanos(long hostNanos) {
        return this == HAND ? Math.max(0, hostNanos - ClockMapping.MAX_PAUSE.toNanos()) : hostNanos / divisor;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name in commands and messages. {@link #toString} is the name in JSON. */
    public String label() {
        return switch (this) {
            case FULL -> "normal";
            case TENTH -> "0.1x";
            case HUNDREDTH -> "0.01x";
            case HAND -> "manual";
        };
    }
}
