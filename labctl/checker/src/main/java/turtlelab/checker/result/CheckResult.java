package turtlelab.checker.result;

import java.util.List;
import java.util.Optional;

/**
 * The result of checking one guarantee.
 *
 * @param details the basis of the result, as a phrase
 * @param violations the smallest counterexample of each kind
 * @param first the violation that is complete at the earliest line
 */
public record CheckResult(
        Guarantee guarantee,
        Validity validity,
        String details,
        List<Counterexample> violations,
        Optional<Counterexample> first) {}
