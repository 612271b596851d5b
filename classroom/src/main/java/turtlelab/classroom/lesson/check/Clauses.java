package turtlelab.classroom.lesson.check;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A set of keywords with values, which must all hold for the same observation.
 */
public record Clauses(Map<Word, String> values) {
    /**
 * Returns the value of this keyword, if present.
 */
    public Optional<String> get(Word word) {
        return Optional.ofNullable(values.get(word));
    }

    /**
 * Whether all clauses hold for the observation.
 * @param base the lab when the step began, which {@code higher} and {@code new} compare with
 */
    public boolean hold(Moment moment, Scene base, Names names) {
        var reading = new Reading(this, moment, base, names);
        return values.entrySet().stream()
                .allMatch(it -> reading.holds(it.getKey(), names.in(it.getValue())));
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(it -> it.getKey() + ": " + it.getValue())
                .collect(Collectors.joining(", "));
    }
}
