package turtlelab.classroom.lesson.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The observations since a step began.
 * @param moments never empty: the first is the start, the last is now
 */
public record Story(List<Moment> moments, Names names) {
    /**
 * Returns the messages of the unmet conditions, in order.
 */
    public List<String> unmet(List<Condition> conditions) {
        var unmet = new ArrayList<String>();
        int reached = -1;
        for (var condition : conditions) {
            int found =
                    switch (condition.when()) {
                        case NOW -> first(condition.clauses(), moments.size() - 1);
                        case ONCE, NEVER -> first(condition.clauses(), 0);
                        case LATER -> first(condition.clauses(), reached + 1);
                    };
            if (condition.when() == Condition.When.ONCE
                    || condition.when() == Condition.When.LATER) {
                reached = found;
            }
            if ((found < moments.size()) == (condition.when() == Condition.When.NEVER)) {
                unmet.add(names.in(condition.otherwise()));
            }
        }
        return unmet;
    }

    /** Whether the clauses are true now. */
    public boolean endsWith(Clauses clauses) {
        return first(clauses, moments.size() - 1) < moments.size();
    }

    /**
 * Returns the first index at or after {@code from} where they hold, or else the size.
 */
    private int first(Clauses clauses, int from) {
        var base = moments.getFirst().scene();
        return IntStream.range(from, moments.size())
                .filter(i -> clauses.hold(moments.get(i), base, names))
                .findFirst()
                .orElse(moments.size());
    }
}
