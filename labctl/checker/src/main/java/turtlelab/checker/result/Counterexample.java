package turtlelab.checker.result;

import java.util.Comparator;
import java.util.List;

/**
 * An observed anomaly, described in one sentence.
 *
 * @param lines the numbers of the history lines that show it
 */
public record Counterexample(AnomalyKind kind, String description, List<Integer> lines) {
    /** The line by which the history shows it; unknown ones come last. */
    public int lastLine() {
        return lines.stream().max(Comparator.naturalOrder()).orElse(Integer.MAX_VALUE);
    }
}
