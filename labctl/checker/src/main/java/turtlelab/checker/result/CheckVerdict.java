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
        RunImpact impact,
        boolean faultsHadEffect,
        List<CheckResult> results,
        List<Counterexample> allowedAnomalies,
        Map<Integer, HistoryLine> lines) {
    private static final Set<AnomalyKind> DIVERGENCE =
            Set.of(AnomalyKind.DIVERGING_MEMBERS, AnomalyKind.FAILED_WRITE_APPLIED);

    /** Kept, broken or unproved. */
    public Validity validity() {
        if (impact.exceedsOutageLimit()) {
            return Validity.BROKEN;
        }
        boolean provesNothing = impact.commandFailure().isPresent() || faultsIneffective() || hasInjectedAnomaly();
        return worst() == Validity.UNTRIED || (worst() == Validity.KEPT && provesNothing) ? Validity.UNPROVED : worst();
    }

    /** The explanation that follows the verdict. */
    public String reason() {
        if (worst() == Validity.BROKEN) {
            return wasOperated()
                    ? "A guarantee was violated, either by a step of this run or by the cluster itself."
                    : "A guarantee was violated: a correct cluster cannot return these responses.";
        }
        if (impact.exceedsOutageLimit()) {
            return "The longest outage exceeded the limit of %s (--max-outage)."
                    .formatted(RunTimeline.seconds(impact.outageLimit()));
        }
        if (impact.commandFailure().isPresent()) {
            return "No violation was found, but the command %s."
                    .formatted(impact.commandFailure().get());
        }
        return worst() == Validity.KEPT
                ? explainKept()
                : "No violation was found, but not every guarantee could be checked.";
    }

    private String explainKept() {
        if (hasInjectedAnomaly()) {
            return "The injected anomaly was not detected. Run for longer, or with another --workload.";
        }
        if (faultsIneffective()) {
            return "The faults had no effect: no election and no failed request. Try stronger ones.";
        }
        if (impact.command().isPresent()) {
            return "The command succeeded, and no guarantee was violated.";
        }
        if (!timeline.faults().isEmpty() && faultsHadEffect) {
            return "The faults had an effect, and no guarantee was violated.";
        }
        return wasOperated()
                ? "The lab was changed during the run, and no guarantee was violated."
                : "No violation was found, but no faults were injected.";
    }

    /** Whether the user has run a command, or has changed the lab by other means than faults. */
    public boolean wasOperated() {
        return impact.command().isPresent() || !timeline.steps().isEmpty();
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
        return !timeline.faults().isEmpty() && !faultsHadEffect && !wasOperated();
    }

    private Validity worst() {
        return results.stream()
                .map(CheckResult::validity)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }
}
