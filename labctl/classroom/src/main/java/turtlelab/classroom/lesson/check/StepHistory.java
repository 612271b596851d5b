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
    /** Returns the messages of the unmet conditions, in order. */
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
            if ((found < observations.size()) == (condition.when() == StepCondition.When.NEVER)) {
                unmet.add(placeholders.expand(condition.otherwise()));
            }
        }
        return unmet;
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
