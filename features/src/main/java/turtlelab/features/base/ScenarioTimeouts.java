package turtlelab.features.base;

import java.time.Duration;

/**
 * The scaling of scenario timeouts by {@code -Dlab.timeoutFactor=N}, for slow hosts such as
 * emulated machines. It affects neither how long a condition must hold nor the cluster's
 * guarantees.
 */
public final class ScenarioTimeouts {

    /** The system property. It must be set before the first scenario. */
    public static final String FACTOR = "lab.timeoutFactor";

    private ScenarioTimeouts() {}

    /** Scales a timeout chosen for an ordinary host. */
    public static Duration of(Duration limit) {
        return limit.multipliedBy(factor());
    }

    /** The same, in seconds. */
    public static Duration ofSeconds(long seconds) {
        return of(Duration.ofSeconds(seconds));
    }

    private static int factor() {
        var asked = System.getProperty(FACTOR, System.getProperty("lab.patience", "1"));
        if (!asked.matches("[1-9][0-9]?")) {
            throw new IllegalStateException(
                    "-D%s=%s: use a whole number from 1 to 99".formatted(FACTOR, asked));
        }
        return Integer.parseInt(asked);
    }
}
