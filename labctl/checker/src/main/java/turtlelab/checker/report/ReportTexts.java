package turtlelab.checker.report;

import java.util.List;
import java.util.Optional;
import turtlelab.checker.result.CheckVerdict;
import turtlelab.checker.result.Counterexample;

/** The sentences that the text and the HTML report share. */
final class ReportTexts {
    static final String CONSEQUENCES = "These came after the members had diverged, and may follow from that:";

    private ReportTexts() {}

    /** Where to look a violation up; nothing for turtled, or if the user's own steps may have caused it. */
    static Optional<String> knownBugs(CheckVerdict verdict) {
        return verdict.timeline().title().contains("turtled") || verdict.wasOperated()
                ? Optional.empty()
                : Optional.of("The manual's page docs/guide/check.md lists known bugs of etcd by these kinds.");
    }

    static List<Counterexample> consequences(CheckVerdict verdict) {
        return verdict.results().stream()
                .flatMap(it -> it.violations().stream())
                .filter(verdict::followsDivergence)
                .toList();
    }

    static String describe(Counterexample example) {
        return "%s [%s]".formatted(example.description(), example.kind());
    }
}
