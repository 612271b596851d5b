package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A set of keywords with values, which must all hold for the same observation. */
public record Clauses(Map<CheckKeyword, String> values) {
    /** Returns the value of this keyword, if present. */
    public Optional<String> get(CheckKeyword keyword) {
        return Optional.ofNullable(values.get(keyword));
    }

    /**
     * Whether all clauses hold for the last of these observations.
     *
     * @param base the lab when the step began, which {@code higher} and {@code new} compare with
     */
    public boolean hold(List<LessonObservation> history, ObservedLab base, LessonPlaceholders placeholders) {
        var context = new CheckContext(this, history, base, placeholders);
        return values.keySet().stream().allMatch(it -> context.test(it).holds());
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(it -> it.getKey() + ": " + it.getValue())
                .collect(Collectors.joining(", "));
    }
}
