package turtlelab.features.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.TestPlan;

/**
 * The results of a run as text, JSON and an exit code.
 *
 * @param tested engine, version, driver and TLS
 */
record RunSummary(List<ScenarioResult> results, String tested, TestPlan.Output output, boolean isStrict) {

    /** A run in which nothing passed has shown nothing. */
    int exitCode() {
        if (count(ScenarioResult.FAILED) > 0 || failsForSkips()) {
            return ExitCodes.CHECK_FAILED;
        }
        return count(ScenarioResult.PASSED) > 0 ? ExitCodes.OK : ExitCodes.INCONCLUSIVE;
    }

    private boolean failsForSkips() {
        return isStrict && count(ScenarioResult.SKIPPED) > 0;
    }

    String text() {
        var lines = new ArrayList<String>();
        for (var it : results) {
            var scenario = "%s (%s)".formatted(it.name(), it.location());
            it.warnings().forEach(warning -> lines.add("Warning: " + scenario + ": " + warning));
            if (it.status().equals(ScenarioResult.FAILED)) {
                lines.add("Failed: " + scenario);
            } else if (it.status().equals(ScenarioResult.SKIPPED)) {
                lines.add("Skipped: " + scenario + ": " + it.message().replaceFirst("^skipped: ", ""));
            }
        }
        if (failsForSkips()) {
            lines.add("With --strict, a skipped scenario fails the run.");
        }
        lines.add("Tested: " + tested + ".");
        lines.replaceAll(Printable::line);
        lines.add("Scenarios: %d passed, %d failed, %d skipped."
                .formatted(count(ScenarioResult.PASSED), count(ScenarioResult.FAILED), count(ScenarioResult.SKIPPED)));
        lines.add("Report: " + output.report().resolve(output.html() ? ReportFolder.HTML : ReportFolder.JUNIT));
        return String.join("\n", lines);
    }

    String json() {
        var json = new LinkedHashMap<String, Object>();
        List.of(ScenarioResult.PASSED, ScenarioResult.FAILED, ScenarioResult.SKIPPED)
                .forEach(it -> json.put(it, count(it)));
        json.put("report", output.report().toString());
        json.put("tested", tested);
        json.put("scenarios", results);
        return Json.write(json);
    }

    private long count(String status) {
        return results.stream().filter(it -> it.status().equals(status)).count();
    }
}
