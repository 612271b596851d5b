package turtlelab.classroom.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The texts and the par of an incident.
 *
 * @param headline the pager's first line; names no node
 * @param hints from the vaguest to the most explicit
 */
public record Incident(String name, String headline, String pager, Par par, List<String> hints, Debrief debrief) {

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
     * @param key a substring that identifies it among the participant's commands
     */
    public record Symptom(String command, String key, String shows) {}

    /** Returns a copy in which this function has expanded the placeholders of every text. */
    public Incident expand(UnaryOperator<String> expand) {
        var symptoms = new ArrayList<Symptom>();
        for (var symptom : debrief.symptoms()) {
            symptoms.add(new Symptom(
                    expand.apply(symptom.command()), expand.apply(symptom.key()), expand.apply(symptom.shows())));
        }
        return new Incident(
                name,
                expand.apply(headline),
                expand.apply(pager),
                par,
                hints.stream().map(expand).toList(),
                new Debrief(
                        expand.apply(debrief.cause()),
                        symptoms,
                        expand.apply(debrief.repair()),
                        expand.apply(debrief.worse())));
    }
}
