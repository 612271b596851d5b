package turtlelab.labctl.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;

/**
 * A validated request to run features.
 *
 * @param spec the running lab's configuration, or the template of temporary labs
 * @param runningLab empty to use temporary labs
 * @param program the program for which the runner writes the feature; empty to run the selected features
 */
public record TestPlan(
        Selection selection,
        LabSpec spec,
        Optional<LiveLab> runningLab,
        RelayMode relay,
        int timeoutFactor,
        Strictness strictness,
        Seeds seeds,
        Output output,
        Optional<Program> program) {

    /** This plan for one feature file in place of the selected ones. */
    public TestPlan withFeature(Path file, boolean isFiltered) {
        var only = new Selection(
                List.of(file.toUri().toString()),
                isFiltered ? selection.tags() : "",
                isFiltered ? selection.name() : "",
                selection.jars(),
                selection.glue());
        return new TestPlan(only, spec, runningLab, relay, timeoutFactor, strictness, seeds, output, program);
    }

    /**
     * A program that is tested from its start command alone.
     *
     * @param isRestarted whether it exits in order to be restarted
     * @param limit the time for each recovery
     * @param settlingTime how long it must begin no new use of etcd to count as learned
     */
    public record Program(
            String command, boolean usesAuthentication, boolean isRestarted, Duration limit, Duration settlingTime) {}
    /**
     * What fails a run, apart from a failed step.
     *
     * @param strict a skipped scenario, an unexpected exit, and Examples without rows
     * @param failOnWarning every warning
     */
    public record Strictness(boolean strict, boolean failOnWarning) {}

    /** The consecutive seeds of random faults. All scenarios run once for each, until one fails. */
    public record Seeds(long first, int count) {}

    /**
     * The scenarios to run, and the user's own steps.
     *
     * @param features file URIs, each with optional line numbers; empty for the shipped features
     * @param tags a tag expression, or empty
     * @param name a regular expression for scenario names, or empty
     * @param glue the packages to search for steps in the jars
     */
    public record Selection(List<String> features, String tags, String name, List<Path> jars, List<String> glue) {}

    /**
     * What the run produces.
     *
     * @param dryRun whether it only checks the features
     */
    public record Output(Path report, boolean html, boolean json, boolean dryRun) {}
}
