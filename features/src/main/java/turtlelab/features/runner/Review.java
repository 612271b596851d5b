package turtlelab.features.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.features.review.Assessment;
import turtlelab.features.review.ReviewLine;
import turtlelab.features.review.ReviewLog;
import turtlelab.labctl.render.ExitCodes;

/**
 * The obligations of a program, each with what a run has shown.
 *
 * @param hasGap whether a scenario failed before it could judge its obligation
 */
record Review(List<ReviewLine> lines, boolean hasGap) {
    static final Review NONE = new Review(List.of(), false);

    private static final String INDENT = " ".repeat(12);

    /** The lines of the scenarios that have judged an obligation. */
    static Review ofFeatures(List<ScenarioResult> results, ReviewLog log) {
        var judged = results.stream()
                .filter(it -> log.assessmentOf(it.location()).isPresent())
                .toList();
        return ofProgram(judged, log, List.of());
    }

    /** The same with a line for each scenario that ended early, and with the obligations that have no scenario. */
    static Review ofProgram(List<ScenarioResult> results, ReviewLog log, List<ReviewLine> untested) {
        var lines = new ArrayList<ReviewLine>();
        boolean hasGap = false;
        for (var result : results) {
            var assessment = log.assessmentOf(result.location());
            if (assessment.isPresent()) {
                lines.add(new ReviewLine(result.name(), result.location(), assessment.get()));
            } else if (!result.status().equals(ScenarioResult.PASSED)) {
                hasGap |= result.status().equals(ScenarioResult.FAILED);
                lines.add(new ReviewLine(result.name(), result.location(), Assessment.ofEarlyEnd(result.message())));
            }
        }
        lines.addAll(untested);
        return new Review(lines, hasGap);
    }

    /** The exit code of {@code --program}, for a run that has no other reason to fail. */
    int exitCode() {
        if (count(Assessment.Verdict.BROKEN) + count(Assessment.Verdict.EXITED) > 0) {
            return ExitCodes.CHECK_FAILED;
        }
        return hasGap || count(Assessment.Verdict.KEPT) == 0 ? ExitCodes.INCONCLUSIVE : ExitCodes.OK;
    }

    Optional<ReviewLine> findLine(ScenarioResult result) {
        return lines.stream()
                .filter(it -> it.scenario().equals(result.location()))
                .findFirst();
    }

    /** Whether a line says why this scenario did not pass. A later step can fail one whose obligation was kept. */
    boolean explains(ScenarioResult result) {
        return findLine(result)
                .filter(it -> it.assessment().verdict() != Assessment.Verdict.KEPT)
                .isPresent();
    }

    List<String> text() {
        var text = new ArrayList<String>();
        for (var line : lines) {
            text.add("%-11s %s.".formatted(line.assessment().verdict().label(), line.obligation()));
            line.explain().forEach(it -> text.add(INDENT + it));
        }
        return text;
    }

    String tally() {
        long exited = count(Assessment.Verdict.EXITED);
        return "Obligations: %d kept, %d broken, %s%d not tested."
                .formatted(
                        count(Assessment.Verdict.KEPT),
                        count(Assessment.Verdict.BROKEN),
                        exited == 0 ? "" : exited + " exited, ",
                        count(Assessment.Verdict.NOT_TESTED));
    }

    private long count(Assessment.Verdict verdict) {
        return lines.stream().filter(it -> it.assessment().verdict() == verdict).count();
    }
}
