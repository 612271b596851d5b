package turtlelab.classroom.lesson.check;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words with their values, which are all true of one and the same moment. */
public record Clauses(Map<Word, String> values) {
    /** The value of this word, where it stands here. */
    public Optional<String> get(Word word) {
        return Optional.ofNullable(values.get(word));
    }

    /**
     * Whether they are true of the moment.
     *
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
