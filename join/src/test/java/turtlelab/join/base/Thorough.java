package turtlelab.join.base;

import org.junit.jupiter.api.Assumptions;

/**
 * The switch for slow tests, which run in CI and with {@code ./mvnw verify -Dthorough}.
 */
public final class Thorough {
    private static final boolean WANTED = !System.getProperty("thorough", "false").equals("false");

    private Thorough() {}

    /**
 * The repetition count for the current mode.
 */
    public static int times(int usually, int thoroughly) {
        return WANTED ? thoroughly : usually;
    }

    /**
 * Skips the test unless thorough mode is enabled.
 */
    public static void only(String reason) {
        Assumptions.assumeTrue(WANTED, "left to CI, or -Dthorough: " + reason);
    }
}
