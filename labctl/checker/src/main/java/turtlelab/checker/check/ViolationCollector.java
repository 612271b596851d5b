package turtlelab.checker.check;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import turtlelab.checker.result.AnomalyKind;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

/** A collector of the checked cases and the violations of one guarantee. */
final class ViolationCollector {

    private final Guarantee guarantee;
    private final Map<AnomalyKind, Counterexample> examples = new EnumMap<>(AnomalyKind.class);
    private long cases;
    private Optional<Counterexample> first = Optional.empty();
    private long violations;
    private String inconclusiveReason = "";

    ViolationCollector(Guarantee guarantee) {
        this.guarantee = guarantee;
    }

    void countCase() {
        cases++;
    }

    /** Records a violation, and keeps the smallest of each kind. Line numbers of 0 are ignored. */
    void violation(AnomalyKind kind, String description, int... lines) {
        violations++;
        var cited = IntStream.of(lines).filter(it -> it > 0).distinct().boxed().toList();
        var example = new Counterexample(kind, description, cited);
        first = first.filter(it -> it.lastLine() <= example.lastLine()).or(() -> Optional.of(example));
        examples.merge(kind, example, (old, next) -> size(next) < size(old) ? next : old);
    }

    /** The length of the part of the history that shows it. */
    private static int size(Counterexample example) {
        var lines = example.lines();
        return lines.isEmpty() ? Integer.MAX_VALUE : Collections.max(lines) - Collections.min(lines);
    }

    void inconclusive(String why) {
        inconclusiveReason = why;
    }

    /** The result; {@code name} labels the count of checked cases. */
    CheckResult result(String name) {
        if (violations > 0) {
            return new CheckResult(
                    guarantee, Validity.BROKEN, "violations: " + violations, List.copyOf(examples.values()), first);
        }
        if (!inconclusiveReason.isEmpty()) {
            return new CheckResult(guarantee, Validity.UNPROVED, inconclusiveReason, List.of(), first);
        }
        return new CheckResult(
                guarantee, cases == 0 ? Validity.UNTRIED : Validity.KEPT, name + ": " + cases, List.of(), first);
    }
}
