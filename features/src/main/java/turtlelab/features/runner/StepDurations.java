package turtlelab.features.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.ZonedDateTime;

/**
 * A correction of the durations in Serenity's outcome of a scenario. Serenity stops the clock of a
 * failed step only when it writes the outcome, and gives an outline that of its first example.
 */
final class StepDurations {

    private StepDurations() {}

    /** Ends each step no later than the next one starts, or its parent ends. */
    static void correct(ObjectNode outcome) {
        if (outcome.has("startTime") && outcome.has("endTime")) {
            var end = read(outcome, "endTime");
            outcome.put(
                    "duration",
                    Duration.between(read(outcome, "startTime"), end).toMillis());
            limit(outcome.path("testSteps"), end);
        }
    }

    private static void limit(JsonNode steps, ZonedDateTime parentEnd) {
        var end = parentEnd;
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i) instanceof ObjectNode step && step.has("startTime")) {
                var start = read(step, "startTime");
                long most = Math.max(0, Duration.between(start, end).toMillis());
                long millis = Math.min(step.path("duration").asLong(), most);
                step.put("duration", millis);
                limit(step.path("children"), start.plus(Duration.ofMillis(millis)));
                end = start;
            }
        }
    }

    private static ZonedDateTime read(JsonNode json, String field) {
        return ZonedDateTime.parse(json.path(field).asText());
    }
}
