package turtlelab.features.base;

import org.opentest4j.TestAbortedException;

/** A helper that skips the current scenario with a reason. */
public final class Skip {

    private Skip() {}

    public static void unless(boolean condition, String reason) {
        if (!condition) {
            throw because(reason);
        }
    }

    /** The exception that Cucumber reports as a skipped scenario. */
    public static TestAbortedException because(String reason) {
        return new TestAbortedException("skipped: " + reason);
    }
}
