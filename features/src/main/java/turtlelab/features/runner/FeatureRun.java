package turtlelab.features.runner;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import turtlelab.common.base.Json;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.features.base.FeatureLocations;
import turtlelab.features.lab.LabSite;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.RunningSite;
import turtlelab.features.lab.TemporarySite;
import turtlelab.features.review.ReviewLog;
import turtlelab.features.steps.ScenarioHooks;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.TestPlan;

/** One run of the selected features: their check, their execution and their reports. */
final class FeatureRun implements Closeable {
    private static final String INTERRUPTED = "labctl: interrupted; cleaning up";

    private final TestPlan plan;
    private final CliSession session;
    private final ReportFolder report;
    private final CucumberLauncher cucumber;
    private final FeaturePrecheck precheck;
    private int scenarios;

    /**
     * What the scenarios have done with one seed.
     *
     * @param tested engine, version, driver and TLS
     */
    record Outcome(List<ScenarioResult> results, List<FailurePanel> failures, String tested, long seed, ReviewLog log) {
        RunSummary summarize(TestPlan plan, List<String> warnings, Review review, List<String> uses) {
            return new RunSummary(results, tested, plan, seed, warnings, review, uses);
        }
    }

    /** Makes the summary of an outcome with these earlier warnings. */
    interface Summarizer {
        RunSummary summarize(Outcome outcome, List<String> warnings);
    }

    FeatureRun(TestPlan plan, CliSession session) throws IOException {
        this.plan = plan;
        this.session = session;
        report = new ReportFolder(plan.output().report());
        cucumber = new CucumberLauncher(plan.selection());
        precheck = new FeaturePrecheck(new FeatureLocations(session.folder()), plan.strictness());
    }

    /** Checks the features without a lab, and prints the warnings. */
    void check() {
        scenarios = precheck.check(cucumber);
        precheck.warnings().forEach(it -> session.streams().err().println(Printable.line(ScenarioHooks.WARNING + it)));
    }

    Set<Path> inputs() {
        return precheck.inputs();
    }

    int countScenarios() {
        return scenarios;
    }

    String describeCheck() {
        return plan.output().json()
                ? Json.write(Map.of("selected", scenarios, "warnings", precheck.warnings()))
                : "All steps are defined. Scenarios: " + scenarios;
    }

    /** Runs the scenarios once for each seed, until a run does not pass. The report is that of the last run. */
    int runSeeds(Summarizer summarizer) throws IOException, InterruptedException {
        var warnings = new ArrayList<>(precheck.warnings());
        int runs = plan.seeds().count();
        for (int run = 1; ; run++) {
            long seed = plan.seeds().first() + run - 1;
            if (plan.program().isEmpty() || runs > 1) {
                session.streams()
                        .err()
                        .println("Seed " + seed + (runs > 1 ? " (run %d of %d)".formatted(run, runs) : ""));
            }
            var outcome = runOnce(seed);
            if (outcome.isEmpty()) {
                return ExitCodes.INTERRUPTED;
            }
            var summary = summarizer.summarize(outcome.get(), warnings);
            if (run == runs || summary.exitCode() != ExitCodes.OK) {
                return publish(summary, outcome.get().failures());
            }
            outcome.get().results().stream()
                    .flatMap(it -> it.warnings().stream())
                    .forEach(it -> warnings.add("seed %d: %s".formatted(seed, it)));
        }
    }

    /** Replaces the earlier report, and runs the scenarios. The result is empty after Ctrl-C. */
    Optional<Outcome> runOnce(long seed) throws IOException, InterruptedException {
        report.prepare(precheck.inputs());
        var settings = new RunSettings(plan.spec(), sites(), report.evidence(), session, plan.strictness(), seed);
        settings.install();
        var err = session.streams().err();
        var progress = new ProgressPrinter(err, new FeatureLocations(session.folder()), scenarios);
        if (!execute(progress, err)) {
            return Optional.empty();
        }
        var tested = settings.tested().isEmpty() ? "no lab" : String.join("; ", settings.tested());
        return Optional.of(new Outcome(progress.results(), progress.failures(), tested, seed, settings.review()));
    }

    /** Completes the reports, prints the summary, and returns the exit code. */
    int publish(RunSummary summary, List<FailurePanel> failures) throws IOException {
        JunitReportEditor.edit(report.path().resolve(ReportFolder.JUNIT), summary);
        if (plan.output().html()) {
            session.streams().err().println("Rendering the report.");
            report.renderHtml(summary.tested());
            report.addResults(summary.review(), failures, summary.seed());
        }
        session.streams().out().println(plan.output().json() ? summary.json() : summary.text());
        return summary.exitCode();
    }

    @Override
    public void close() throws IOException {
        cucumber.close();
    }

    private IntFunction<LabSite> sites() {
        return plan.runningLab().isPresent()
                ? new RunningSite(plan.runningLab().get())::withNodes
                : count -> new TemporarySite(plan.spec().withNodes(count), plan.relay());
    }

    /** Returns false after Ctrl-C. */
    private boolean execute(ProgressPrinter progress, PrintStream err) throws InterruptedException {
        var interrupted = new AtomicBoolean();
        Runnable cancel = () -> {
            interrupted.set(true);
            progress.mute();
            ScenarioHooks.cancel();
            err.println(INTERRUPTED);
        };
        try (var _ = CtrlCHandler.interruptsThisThread(cancel)) {
            try {
                cucumber.run(report.cucumberOptions(), progress);
            } finally {
                ScenarioHooks.removeLabs(); // again, in case Ctrl-C interrupted the hook
            }
        }
        return !interrupted.get();
    }
}
