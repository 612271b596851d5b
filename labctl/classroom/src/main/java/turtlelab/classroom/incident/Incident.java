package turtlelab.classroom.incident;

import java.time.Duration;
import java.util.List;

/**
 * The definition of an incident. Its texts may contain placeholders in braces, which {@link
 * IncidentAttempt} expands.
 *
 * @param headline the pager's first line; names no node
 * @param hints from the vaguest to the most explicit
 */
public record Incident(
        String name, String headline, String pager, Par par, List<String> hints, Debrief debrief) {

    /** The time and the number of mutating commands that cost no points. */
    public record Par(int minutes, int steps) {
        public long millis() {
            return Duration.ofMinutes(minutes).toMillis();
        }

        @Override
        public String toString() {
            return "%d min, %d steps".formatted(minutes, steps);
        }
    }

    /** The explanation shown afterwards. */
    public record Debrief(String cause, List<Symptom> symptoms, String repair, String worse) {}

    /**
     * A command that reveals the cause.
     *
     * @param key a substring that identifies it among the learner's commands
     */
    public record Symptom(String command, String key, String shows) {}
}
