package turtlelab.checker.result;

import java.util.List;

/**
 * An observed anomaly, described in one sentence.
 *
 * @param lines the numbers of the history lines that show it
 */
public record Counterexample(AnomalyKind kind, String description, List<Integer> lines) {}
