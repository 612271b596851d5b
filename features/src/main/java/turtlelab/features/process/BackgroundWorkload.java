package turtlelab.features.process;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.features.base.Waits;
import turtlelab.labctl.lab.Signal;

/** A {@code labctl check} that records a history while a scenario runs. */
public final class BackgroundWorkload implements AutoCloseable {
    private static final Duration TIMEOUT = TestTimeouts.ofSeconds(55);

    /** The guarantees of the JSON report that together make a history linearizable. */
    private static final List<String> LINEARIZABILITY = List.of("order", "registers", "answers", "writes");

    private final String prefix = "turtle-check/" + UUID.randomUUID() + "/";
    private final ProcessGroup check;

    /** Starts it with the variables of a lab, and writes its history to this file. */
    public BackgroundWorkload(Map<String, String> variables, Path history) {
        ProcessGroup.skipWithoutSignals("a background workload");
        var args = List.of(
                "check",
                "--json",
                "--for=1h",
                "--prefix=" + prefix,
                "--history=" + history,
                "--lab=" + variables.get("LAB_DIR"));
        check = ProcessGroup.labctl(args, variables);
    }

    /** Waits until it has written a key below its prefix. */
    public void awaitStart(Predicate<String> hasKeysUnder) {
        if (!Waits.until(TIMEOUT, () -> !isRunning() || hasKeysUnder.test(prefix)) || !isRunning()) {
            throw new AssertionError("the workload did not start: " + check.output());
        }
    }

    public boolean isRunning() {
        return check.await(Duration.ZERO).isEmpty();
    }

    /** Stops it, and returns how its longest outage exceeds this limit; empty if it does not. */
    public List<String> findOutageProblems(Duration limit) {
        var outage = finish().path("longestOutage");
        double seconds = outage.path("seconds").asDouble();
        var steps = Json.texts(outage.path("steps"));
        var text = "no write was acknowledged for %.1f s".formatted(seconds)
                + (steps.isEmpty() ? "" : ", at " + String.join(", ", steps));
        return seconds * 1000 > limit.toMillis() ? List.of(text) : List.of();
    }

    private JsonNode finish() {
        stop();
        var report = Json.read(check.output().replaceFirst("(?ms).*?(?=^\\{)", ""));
        if (!report.has("promises")) {
            throw new AssertionError("the checker gave no verdict: " + check.output());
        }
        return report;
    }

    /** Stops it, and returns what is wrong with the history; empty if it is linearizable. */
    public List<String> linearizabilityProblems() {
        var report = finish();
        return LINEARIZABILITY.stream()
                .map(report.path("promises")::path)
                .filter(it -> !it.path("standing").asText().equals("kept"))
                .map(BackgroundWorkload::describe)
                .toList();
    }

    private static String describe(JsonNode guarantee) {
        var violations = guarantee.path("breaches").findValuesAsText("what");
        return violations.isEmpty()
                ? "not checked: " + guarantee.path("grounds").asText()
                : String.join("; ", violations);
    }

    /** SIGTERM lets it delete its keys and check the history. */
    private void stop() {
        check.signal(Signal.TERM);
        var _ = check.await(TIMEOUT);
    }

    @Override
    public void close() {
        try (check) {
            stop();
        }
    }
}
