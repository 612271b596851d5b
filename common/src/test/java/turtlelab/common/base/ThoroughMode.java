package turtlelab.common.base;

import org.junit.jupiter.api.Assumptions;

/** The switch for slow tests, which run in CI and with {@code ./mvnw verify -Dthorough}. */
public final class ThoroughMode {
    private static final boolean ENABLED = !System.getProperty("thorough", "false").equals("false");

    private ThoroughMode() {}

    /** The repetition count for the current mode. */
    public static int times(int usually, int thoroughly) {
        return ENABLED ? thoroughly : usually;
    }

    /** Skips the test unless thorough mode is enabled. */
    public static void only(String reason) {
        Assumptions.assumeTrue(ENABLED, "left to CI, or -Dthorough: " + reason);
    }
}
