package turtlelab.features.runner;

/**
 * The outcome of a scenario.
 *
 * @param status {@code passed}, {@code failed} or {@code skipped}
 * @param message why it failed or was skipped; otherwise empty
 */
record ScenarioResult(String name, String location, String status, String message, double seconds) {
    static final String PASSED = "passed";
    static final String FAILED = "failed";
    static final String SKIPPED = "skipped";
}
