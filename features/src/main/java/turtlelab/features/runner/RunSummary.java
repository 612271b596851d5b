package turtlelab.features.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;
import turtlelab.features.lab.FailureEvidence;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.TestPlan;

/**
 * The results of a run as text, JSON and an exit code.
 *
 * @param tested engine, version, driver and TLS
 * @param seed that of these results; the plan's earlier seeds have passed
 * @param warnings those that were found before any scenario ran, or with an earlier seed
 * @param uses how a program has used etcd without faults, as sentences
 */
record RunSummary(
        List<ScenarioResult> results,
        String tested,
        TestPlan plan,
        long seed,
        List<String> warnings,
        Review review,
        List<String> uses) {

    /** A run in which nothing passed has shown nothing. */
    int exitCode() {
        if (plan.program().isPresent()) {
            boolean hasOtherFailure =
                    results.stream().anyMatch(it -> it.status().equals(ScenarioResult.FAILED) && !review.explains(it));
            return hasOtherFailure || failsForSkips() ? ExitCodes.CHECK_FAILED : review.exitCode();
        }
        if (count(ScenarioResult.FAILED) > 0 || failsForSkips()) {
            return ExitCodes.CHECK_FAILED;
        }
        return count(ScenarioResult.PASSED) > 0 ? ExitCodes.OK : ExitCodes.INCONCLUSIVE;
    }

    private boolean failsForSkips() {
        return plan.strictness().strict() && count(ScenarioResult.SKIPPED) > 0;
    }

    String text() {
        var lines = new ArrayList<>(review.text());
        warnings.forEach(it -> lines.add("Warning: " + it));
        for (var it : results) {
            var scenario = "%s (%s)".formatted(it.name(), it.location());
            it.warnings().forEach(warning -> lines.add("Warning: " + scenario + ": " + warning));
            if (review.explains(it)) {
                continue;
            }
            if (it.status().equals(ScenarioResult.FAILED)) {
                lines.add("Failed: " + scenario);
                it.findEvidence(FailureEvidence.SCRIPT)
                        .ifPresent(script -> lines.add(
                                "  To replay its faults: When the fault script \"%s\" is run".formatted(script)));
            } else if (it.status().equals(ScenarioResult.SKIPPED)) {
                lines.add("Skipped: " + scenario + ": " + it.message().replaceFirst("^skipped: ", ""));
            }
        }
        if (failsForSkips()) {
            lines.add("With --strict, a skipped scenario fails the run.");
        }
        lines.add("Tested: " + tested + ".");
        if (plan.program().isEmpty() || plan.seeds().count() > 1) {
            lines.add(describeSeeds());
        }
        lines.replaceAll(Printable::line);
        if (!review.lines().isEmpty()) {
            lines.add(review.tally());
        }
        if (plan.program().isEmpty()) {
            lines.add("Scenarios: %d passed, %d failed, %d skipped."
                    .formatted(
                            count(ScenarioResult.PASSED), count(ScenarioResult.FAILED), count(ScenarioResult.SKIPPED)));
        }
        findFeature().ifPresent(it -> lines.add("Feature: " + it));
        var output = plan.output();
        lines.add("Report: " + output.report().resolve(output.html() ? ReportFolder.HTML : ReportFolder.JUNIT));
        return String.join("\n", lines);
    }

    String json() {
        var json = new LinkedHashMap<String, Object>();
        List.of(ScenarioResult.PASSED, ScenarioResult.FAILED, ScenarioResult.SKIPPED)
                .forEach(it -> json.put(it, count(it)));
        json.put("report", plan.output().report().toString());
        json.put("tested", tested);
        json.put("seed", seed);
        json.put("runs", runs());
        json.put("warnings", warnings);
        json.put("scenarios", results);
        json.put("obligations", review.lines());
        if (plan.program().isPresent()) {
            json.put("uses", uses);
            json.put("feature", findFeature().map(Path::toString).orElse(""));
        }
        return Json.write(json);
    }

    private Optional<Path> findFeature() {
        return plan.program()
                .map(_ -> plan.output().report().resolve(ReportFolder.FEATURE))
                .filter(Files::exists);
    }

    private long runs() {
        return seed - plan.seeds().first() + 1;
    }

    private String describeSeeds() {
        if (runs() > 1 && exitCode() == ExitCodes.OK) {
            return "Seeds: %d to %d, and all %d runs passed."
                    .formatted(plan.seeds().first(), seed, runs());
        }
        var run = plan.seeds().count() > 1
                ? ", in run %d of %d".formatted(runs(), plan.seeds().count())
                : "";
        return "Seed: %d%s. Repeat it with --seed %d.".formatted(seed, run, seed);
    }

    private long count(String status) {
        return results.stream().filter(it -> it.status().equals(status)).count();
    }
}
