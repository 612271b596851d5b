package turtlelab.features.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.test.TestPlan;

/** The results of a run as text, JSON and an exit code. */
record RunSummary(List<ScenarioResult> results, TestPlan.Output output) {

    /** A run in which nothing passed has shown nothing. */
    int exitCode() {
        if (count(ScenarioResult.FAILED) > 0) {
            return ExitCodes.CHECK_FAILED;
        }
        return count(ScenarioResult.PASSED) > 0 ? ExitCodes.OK : ExitCodes.INCONCLUSIVE;
    }

    String text() {
        var lines = new ArrayList<String>();
        results.stream()
                .filter(it -> it.status().equals(ScenarioResult.FAILED))
                .forEach(
                        it ->
                                lines.add(
                                        Printable.line(
                                                "Failed: %s (%s)"
                                                        .formatted(it.name(), it.location()))));
        lines.add(
                "Scenarios: %d passed, %d failed, %d skipped."
                        .formatted(
                                count(ScenarioResult.PASSED),
                                count(ScenarioResult.FAILED),
                                count(ScenarioResult.SKIPPED)));
        lines.add(
                "Report: "
                        + output.report()
                                .resolve(output.html() ? ReportFolder.HTML : ReportFolder.JUNIT));
        return String.join("\n", lines);
    }

    String json() {
        var json = new LinkedHashMap<String, Object>();
        List.of(ScenarioResult.PASSED, ScenarioResult.FAILED, ScenarioResult.SKIPPED)
                .forEach(it -> json.put(it, count(it)));
        json.put("report", output.report().toString());
        json.put("scenarios", results);
        return Json.write(json);
    }

    private long count(String status) {
        return results.stream().filter(it -> it.status().equals(status)).count();
    }
}
