package turtlelab.join.motion;

import java.time.Duration;
import java.util.Locale;

/** How the time of a lab runs. The order is that of the clock's file. */
public enum Pace {
    FULL(1),
    TENTH(10),
    HUNDREDTH(100),
    /** It stands until somebody moves it. */
    HAND(0);

    private final int divisor;

    Pace(int divisor) {
        this.divisor = divisor;
    }

    /** Seconds of the lab in one of the machine. */
    public double rate() {
        return this == HAND ? 0 : 1.0 / divisor;
    }

    /** How long so much of the lab's time takes; by hand, as long as the clock may stand. */
    public Duration stretch(Duration ofLab) {
        return this == HAND ? Tempo.LONGEST_REST.plus(ofLab) : ofLab.multipliedBy(divisor);
    }

    long shrink(long machineNanos) {
        return this == HAND
                ? Math.max(0, machineNanos - Tempo.LONGEST_REST.toNanos())
                : machineNanos / divisor;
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
