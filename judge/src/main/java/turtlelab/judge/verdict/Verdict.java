package turtlelab.judge.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import turtlelab.judge.history.Line;

/**
 * The complete result of checking a history.
 * @param bitten whether an election or an unsuccessful request occurred during a fault
 * @param surprises anomalies that look like violations, but are allowed
 * @param lines the lines that counterexamples cite, by number
 */
public record Verdict(
        Course course,
        boolean bitten,
        List<Ruling> rulings,
        List<Exhibit> surprises,
        Map<Integer, Line> lines) {

    /** Kept, broken or unproved. */
    public Standing standing() {
        return worst() == Standing.UNTRIED || (worst() == Standing.KEPT && isToothless())
                ? Standing.UNPROVED
                : worst();
    }

    /**
 * The explanation that follows the verdict.
 */
    public String reason() {
        return switch (worst()) {
            case BROKEN -> "A guarantee was violated: a correct cluster cannot return these responses.";
            case UNPROVED, UNTRIED -> "No violation was found, but not every guarantee could be checked.";
            case KEPT -> {
                if (isToothless()) {
                    yield "The faults had no effect: no election and no failed request. Try stronger ones.";
                }
                yield course.faults().isEmpty()
                        ? "No violation was found, but no faults were injected."
                        : "The faults had an effect, and no guarantee was violated.";
            }
        };
    }

    private boolean isToothless() {
        return !course.faults().isEmpty() && !bitten;
    }

    private Standing worst() {
        return rulings.stream().map(Ruling::standing).max(Comparator.naturalOrder()).orElseThrow();
    }
}
