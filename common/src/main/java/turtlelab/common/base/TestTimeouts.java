package turtlelab.common.base;

import java.time.Duration;

/**
 * The scaling of the timeouts of scenarios and tests by {@code -Dlab.timeoutFactor=N}, for slow
 * hosts such as emulated machines. It affects neither how long a condition must hold nor the
 * cluster's guarantees.
 */
public final class TestTimeouts {

    /** The system property. It must be set before the first scenario. */
    public static final String FACTOR = "lab.timeoutFactor";

    private TestTimeouts() {}

    /** Scales a timeout chosen for an ordinary host. */
    public static Duration of(Duration limit) {
        return limit.multipliedBy(factor());
    }

    /** The same, from seconds. */
    public static Duration ofSeconds(long seconds) {
        return of(Duration.ofSeconds(seconds));
    }

    /** The same, for a method that takes seconds. */
    public static int seconds(int seconds) {
        return seconds * factor();
    }

    /** The same, for a method that takes milliseconds. */
    public static int millis(int millis) {
        return millis * factor();
    }

    private static int factor() {
        var asked = System.getProperty(FACTOR, System.getProperty("lab.patience", "1"));
        if (!asked.matches("[1-9][0-9]?")) {
            throw new IllegalStateException("-D%s=%s: use a whole number from 1 to 99".formatted(FACTOR, asked));
        }
        return Integer.parseInt(asked);
    }
}
