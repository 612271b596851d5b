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
    /** The end of the message of a violated {@code never} condition. */
    public static final String DEAD_END =
            "This step cannot be completed any more: `labctl lesson reset` starts over.";

    /** Returns the feedback for the unmet conditions, in order; for a dead end, only that. */
    public List<String> unmet(List<StepCondition> conditions) {
        var unmet = new ArrayList<String>();
        int reached = -1;
        for (var condition : conditions) {
            int found =
                    switch (condition.when()) {
                        case NOW -> first(condition.clauses(), observations.size() - 1);
                        case ONCE, NEVER -> first(condition.clauses(), 0);
                        case LATER -> first(condition.clauses(), reached + 1);
                    };
            if (condition.when() == StepCondition.When.ONCE
                    || condition.when() == StepCondition.When.LATER) {
                reached = found;
            }
            var message = placeholders.expand(condition.otherwise()) + " ";
            boolean isFound = found < observations.size();
            if (condition.when() == StepCondition.When.NEVER) {
                if (isFound) {
                    return List.of(message + DEAD_END);
                }
            } else if (!isFound) {
                unmet.add((message + describe(condition.clauses())).strip());
            }
        }
        return unmet;
    }

    /** What was observed in place of these clauses; may be empty. */
    public String describe(Clauses clauses) {
        var context =
                new CheckContext(
                        clauses, observations, observations.getFirst().scene(), placeholders);
        var phrases =
                clauses.values().keySet().stream()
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
                .filter(i -> clauses.hold(observations.get(i), base, placeholders))
                .findFirst()
                .orElse(observations.size());
    }
}
