package turtlelab.checker.result;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.checker.history.HistoryLine;

/**
 * The complete result of checking a history.
 *
 * @param faultsHadEffect whether an election or an unsuccessful request occurred during a fault
 * @param allowedAnomalies anomalies that look like violations, but are allowed
 * @param lines the lines that counterexamples cite, by number
 */
public record CheckVerdict(
        RunTimeline timeline,
        boolean faultsHadEffect,
        List<CheckResult> results,
        List<Counterexample> allowedAnomalies,
        Map<Integer, HistoryLine> lines) {
    private static final Set<AnomalyKind> DIVERGENCE =
            Set.of(AnomalyKind.DIVERGING_MEMBERS, AnomalyKind.FAILED_WRITE_APPLIED);

    /** Kept, broken or unproved. */
    public Validity validity() {
        return worst() == Validity.UNTRIED
                        || (worst() == Validity.KEPT && (faultsIneffective() || hasInjectedAnomaly()))
                ? Validity.UNPROVED
                : worst();
    }

    /** The explanation that follows the verdict. */
    public String reason() {
        return switch (worst()) {
            case BROKEN -> "A guarantee was violated: a correct cluster cannot return these responses.";
            case UNPROVED, UNTRIED -> "No violation was found, but not every guarantee could be checked.";
            case KEPT -> {
                if (hasInjectedAnomaly()) {
                    yield "The injected anomaly was not detected. Run for longer, or with another --workload.";
                }
                if (faultsIneffective()) {
                    yield "The faults had no effect: no election and no failed request. Try stronger ones.";
                }
                yield timeline.faults().isEmpty()
                        ? "No violation was found, but no faults were injected."
                        : "The faults had an effect, and no guarantee was violated.";
            }
        };
    }

    /** The violation that the history shows first. */
    public Optional<Counterexample> firstViolation() {
        return results.stream()
                .flatMap(it -> it.first().stream())
                .min(Comparator.comparingInt(Counterexample::lastLine));
    }

    /** Whether it came after the members had diverged, and may be a mere result of that. */
    public boolean followsDivergence(Counterexample example) {
        return !DIVERGENCE.contains(example.kind())
                && example.kind() != AnomalyKind.CRASH
                && results.stream()
                        .flatMap(it -> it.violations().stream())
                        .anyMatch(it ->
                                it.kind() == AnomalyKind.DIVERGING_MEMBERS && it.lastLine() <= example.lastLine());
    }

    private boolean hasInjectedAnomaly() {
        return timeline.begin().title().contains(HistoryLine.Begin.ANOMALY_MARK);
    }

    private boolean faultsIneffective() {
        return !timeline.faults().isEmpty() && !faultsHadEffect;
    }

    private Validity worst() {
        return results.stream()
                .map(CheckResult::validity)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
