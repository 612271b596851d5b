package turtlelab.features.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import turtlelab.features.review.Assessment;
import turtlelab.features.review.ReviewLog;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.scenario.TestPlan;

/** The exit code and the text of a program's review. */
class ReviewTest {
    /** Takes scenarios as their status, and their verdict after a colon if they have one. */
    private static RunSummary summarize(String scenarios, boolean isStrict) {
        var log = new ReviewLog();
        var results = new ArrayList<ScenarioResult>();
        for (var scenario : scenarios.split(" ", -1)) {
            var parts = scenario.split(":", -1);
            var location = "f:" + results.size();
            results.add(new ScenarioResult(
                    "It <b>works", location, parts[0], "early:\nline", 1, "", List.of(), "", List.of(), "", ""));
            if (parts.length > 1) {
                log.add(
                        location,
                        new Assessment(Assessment.Verdict.valueOf(parts[1]), "seen <i>", List.of("<u>"), "Do <s>."));
            }
        }
        var minute = Duration.ofMinutes(1);
        var plan = new TestPlan(
                new TestPlan.Selection(List.of(), "", "", List.of(), List.of()),
                LabFile.defaults(),
                Optional.empty(),
                RelayMode.ALL,
                1,
                new TestPlan.Strictness(isStrict, false),
                new TestPlan.Seeds(0, 1),
                new TestPlan.Output(Path.of("report"), false, false, false),
                Optional.of(new TestPlan.Program("./app", false, false, minute, minute)));
        return new RunSummary(
                results, "a lab", plan, 0, List.of(), Review.ofProgram(results, log, List.of()), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        passed:KEPT                    | false | 0 | 1 kept, 0 broken, 0 not tested
        passed:KEPT skipped:NOT_TESTED | false | 0 | 1 kept, 0 broken, 1 not tested
        passed:KEPT skipped            | false | 0 | 1 kept, 0 broken, 1 not tested
        passed:KEPT skipped:NOT_TESTED | true  | 7 | 1 kept, 0 broken, 1 not tested
        passed:KEPT failed:BROKEN      | false | 7 | 1 kept, 1 broken, 0 not tested
        passed:KEPT failed:EXITED      | false | 7 | 1 kept, 0 broken, 1 exited, 0 not tested
        failed:KEPT                    | false | 7 | 1 kept, 0 broken, 0 not tested
        failed failed:BROKEN           | false | 7 | 0 kept, 1 broken, 1 not tested
        passed:KEPT failed             | false | 8 | 1 kept, 0 broken, 1 not tested
        skipped:NOT_TESTED             | false | 8 | 0 kept, 0 broken, 1 not tested
        passed skipped                 | false | 8 | 0 kept, 0 broken, 1 not tested
        """)
    void aProgramPassesOnlyIfSomethingWasKeptAndNothingFailed(
            String scenarios, boolean isStrict, int code, String tally) {
        var summary = summarize(scenarios, isStrict);

        assertThat(summary.exitCode()).isEqualTo(code);
        assertThat(summary.text()).contains("Obligations: " + tally + ".");
    }

    @Test
    void theProgramsTextStaysTextOnThePage() {
        var html = new ReviewPanel(summarize("failed:BROKEN", false).review()).html(Map.of(), Optional.empty());

        assertThat(html)
                .contains("&lt;b&gt;", "&lt;i&gt;", "&lt;u&gt;", "&lt;s&gt;")
                .doesNotContain("<b>", "<i>", "<u>", "<s>");
    }
}
