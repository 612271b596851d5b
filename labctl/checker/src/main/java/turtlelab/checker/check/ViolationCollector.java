package turtlelab.checker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import turtlelab.checker.result.CheckResult;
import turtlelab.checker.result.Counterexample;
import turtlelab.checker.result.Guarantee;
import turtlelab.checker.result.Validity;

/** A collector of the checked cases and the violations of one guarantee. */
final class ViolationCollector {

    private static final int MAX_EXAMPLES = 2;

    private final Guarantee guarantee;
    private final List<Counterexample> examples = new ArrayList<>();
    private long cases;
    private long violations;
    private String inconclusiveReason = "";

    ViolationCollector(Guarantee guarantee) {
        this.guarantee = guarantee;
    }

    void countCase() {
        cases++;
    }

    /** Records a violation; line numbers of 0 are ignored. */
    void violation(String description, int... lines) {
        if (++violations <= MAX_EXAMPLES) {
            examples.add(
                    new Counterexample(
                            description,
                            IntStream.of(lines).filter(it -> it > 0).distinct().boxed().toList()));
        }
    }

    void inconclusive(String why) {
        inconclusiveReason = why;
    }

    /** The result; {@code name} labels the count of checked cases. */
    CheckResult result(String name) {
        if (violations > 0) {
            return new CheckResult(
                    guarantee, Validity.BROKEN, "violations: " + violations, List.copyOf(examples));
        }
        if (!inconclusiveReason.isEmpty()) {
            return new CheckResult(guarantee, Validity.UNPROVED, inconclusiveReason, List.of());
        }
        return new CheckResult(
                guarantee,
                cases == 0 ? Validity.UNTRIED : Validity.KEPT,
                name + ": " + cases,
                List.of());
    }
}
