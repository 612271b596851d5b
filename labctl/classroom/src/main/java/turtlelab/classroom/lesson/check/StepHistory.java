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
            "This step cannot be completed any more: `labctl lesson retry` begins it again.";

    /** Returns the feedback for the unmet conditions, in order; for a dead end, only that. */
    public List<String> unmet(List<StepCondition> conditions) {
        var feedback = new ArrayList<String>();
        for (var condition : findUnmet(conditions)) {
            var message = placeholders.expand(condition.otherwise()) + " ";
            if (condition.when() == StepCondition.When.NEVER) {
                return List.of(message + DEAD_END);
            }
            feedback.add((message + describe(condition.clauses())).strip());
        }
        return feedback;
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
