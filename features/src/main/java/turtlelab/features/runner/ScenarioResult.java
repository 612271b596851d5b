package turtlelab.features.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a scenario.
 *
 * @param status {@code passed}, {@code failed} or {@code skipped}
 * @param message why it failed or was skipped; otherwise empty
 * @param step the location of the step that failed or was skipped first; otherwise empty
 * @param evidence the folder of a failure's timeline and logs; otherwise empty
 * @param outages what each process has met and how it recovered, if it passed
 * @param excerpt the lines of the timeline that explain a failure; otherwise empty
 * @param timeline the file with the timeline of a scenario that passed; otherwise empty
 */
record ScenarioResult(
        String name,
        String location,
        String status,
        String message,
        double seconds,
        String step,
        List<String> warnings,
        String evidence,
        List<String> outages,
        String excerpt,
        String timeline) {
    static final String PASSED = "passed";
    static final String FAILED = "failed";
    static final String SKIPPED = "skipped";

    /** One file of its evidence, if it has that. */
    Optional<Path> findEvidence(String name) {
        return evidence.isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(evidence, name)).filter(Files::exists);
    }
}
