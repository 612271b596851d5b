package turtlelab.judge.verdict;

import java.util.List;

/**
 * The result of checking one guarantee.
 * @param grounds the basis of the result, as a phrase
 * @param breaches the first few violations
 */
public record Ruling(Promise promise, Standing standing, String grounds, List<Exhibit> breaches) {}
