package turtlelab.checker.result;

import java.util.List;

/**
 * The result of checking one guarantee.
 *
 * @param details the basis of the result, as a phrase
 * @param violations the smallest counterexample of each kind
 */
public record CheckResult(
        Guarantee guarantee, Validity validity, String details, List<Counterexample> violations) {}
