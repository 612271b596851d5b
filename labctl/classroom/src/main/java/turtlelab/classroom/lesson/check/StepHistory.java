package turtlelab.classroom.lesson.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The observations since a step began.
 *
 * @param observations never empty: the first is the start, the last is now
 */
public record StepHistory(List<LessonObservation> observations, LessonPlaceholders placeholders) {
    /** Returns the feedback for an unmet condition, with what was observed instead. */
    public String explain(StepCondition unmet) {
        return (placeholders.expand(unmet.otherwise()) + " " + describe(unmet.clauses())).strip();
    }

    /** Returns the unmet conditions, in order. */
    public List<StepCondition> findUnmet(List<StepCondition> conditions) {
        var unmet = new ArrayList<StepCondition>();
        int reached = -1;
        for (var condition : conditions) {
            var when = condition.when();
            int found = switch (when) {
                case NOW, NOT_NOW -> first(condition.clauses(), observations.size() - 1);
                case ONCE, NEVER -> first(condition.clauses(), 0);
                case LATER -> first(condition.clauses(), reached + 1);
            };
            if (when == StepCondition.When.ONCE || when == StepCondition.When.LATER) {
                reached = found;
            }
            boolean isForbidden = when == StepCondition.When.NEVER || when == StepCondition.When.NOT_NOW;
            if ((found < observations.size()) == isForbidden && !isWaived(condition)) {
                unmet.add(condition);
            }
        }
        return unmet;
    }

    /** Whether the condition's {@code unless} has been true. */
    boolean isWaived(StepCondition condition) {
        return condition
                .unless()
                .filter(it -> first(it, 0) < observations.size())
                .isPresent();
    }

    /** What was observed in place of these clauses; may be empty. */
    public String describe(Clauses clauses) {
        var context =
                new CheckContext(clauses, observations, observations.getFirst().scene(), placeholders);
        var phrases = clauses.values().keySet().stream()
                .sorted()
                .map(context::test)
                .filter(it -> !it.holds() && !it.observed().isEmpty())
                .map(CheckResult::observed)
                .distinct()
                .toList();
        return phrases.isEmpty() ? "" : "Observed: " + String.join("; ", phrases) + ".";
    }

    /** Whether the clauses are true now. */
    public boolean endsWith(Clauses clauses) {
        return first(clauses, observations.size() - 1) < observations.size();
    }

    /** Returns the first index at or after {@code from} where they hold, or else the size. */
    private int first(Clauses clauses, int from) {
        var base = observations.getFirst().scene();
        return IntStream.range(from, observations.size())
                .filter(i -> clauses.hold(observations.subList(0, i + 1), base, placeholders))
                .findFirst()
                .orElse(observations.size());
    }
}
