package turtlelab.classroom.lesson.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.common.text.Printable;

/**
 * A value taken from the cluster's state.
 *
 * @param subject the key or metric
 * @param when clauses that must hold in that state; may be empty
 */
public record StateCapture(Source source, String subject, String node, Clauses when) implements ValueCapture {
    /** What is captured. */
    public enum Source {
        VALUE,
        MOD_REVISION,
        METRIC,
        LEASE
    }

    @Override
    public Optional<String> from(List<LessonObservation> history) {
        return history.reversed().stream()
                .filter(it -> when.hold(
                        List.of(it), history.getFirst().scene(), new LessonPlaceholders(it.scene(), Map.of())))
                .flatMap(it -> in(it.scene()).stream())
                .findFirst()
                .map(it -> Printable.line(it, " "));
    }

    private Optional<String> in(ObservedLab lab) {
        return switch (source) {
            case VALUE -> Optional.ofNullable(lab.keys().get(subject));
            case MOD_REVISION -> lab.fact(LabFact.MOD_REVISION, subject);
            case METRIC -> lab.fact(LabFact.METRIC, node, subject);
            case LEASE -> lab.fact(LabFact.LEASE);
        };
    }

    @Override
    public Stream<Clauses> clauses() {
        var keyword = switch (source) {
            case VALUE, MOD_REVISION -> CheckKeyword.KEY;
            case METRIC -> CheckKeyword.METRIC;
            case LEASE -> CheckKeyword.LEASED;
        };
        return Stream.of(when, new Clauses(Map.of(keyword, subject)));
    }
}
