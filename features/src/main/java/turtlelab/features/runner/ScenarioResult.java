package turtlelab.features.runner;

import java.util.List;

/**
 * The outcome of a scenario.
 *
 * @param status {@code passed}, {@code failed} or {@code skipped}
 * @param message why it failed or was skipped; otherwise empty
 * @param step the location of the step that failed or was skipped first; otherwise empty
 */
record ScenarioResult(
        String name,
        String location,
        String status,
        String message,
        double seconds,
        String step,
        List<String> warnings) {
    static final String PASSED = "passed";
    static final String FAILED = "failed";
    static final String SKIPPED = "skipped";
}
