package turtlelab.features.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import turtlelab.common.base.Json;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.features.base.FeatureLocations;
import turtlelab.features.lab.LabSite;
import turtlelab.features.lab.RunSettings;
import turtlelab.features.lab.RunningSite;
import turtlelab.features.lab.TemporarySite;
import turtlelab.features.steps.ScenarioHooks;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.FeatureRunner;
import turtlelab.labctl.scenario.TestPlan;

/** A runner that checks features with a dry run, runs them, and writes the reports. */
public final class CucumberFeatureRunner implements FeatureRunner {
    private static final String INTERRUPTED = "labctl: interrupted; cleaning up";

    @Override
    public void listSteps(TestPlan.Selection selection, boolean json, PrintStream out) throws IOException {
        var steps = OwnSteps.in(selection).afterTheLibrary();
        out.print(json ? Json.write(steps) + "\n" : StepCatalog.text(steps));
    }

    @Override
    public int run(TestPlan plan, CliSession session) throws IOException, InterruptedException {
        System.setProperty(TestTimeouts.FACTOR, String.valueOf(plan.timeoutFactor()));
        var report = new ReportFolder(plan.output().report());
        report.configureSerenity();
        var streams = session.streams();
        var locations = new FeatureLocations(session.folder());
        try (var cucumber = new CucumberLauncher(plan.selection())) {
            var precheck = new FeaturePrecheck(locations, plan.strictness());
            int scenarios = precheck.check(cucumber);
            precheck.warnings().forEach(it -> streams.err().println(Printable.line(ScenarioHooks.WARNING + it)));
            if (plan.output().dryRun()) {
                var summary = plan.output().json()
                        ? Json.write(Map.of("selected", scenarios, "warnings", precheck.warnings()))
                        : "All steps are defined. Scenarios: " + scenarios;
                streams.out().println(summary);
                return ExitCodes.OK;
            }
            prepareProgram(plan, session);
            SerenityAdapterLoader.loadAdapters();
            report.prepare(precheck.scripts());
            var stdout = System.out;
            if (plan.output().json()) {
                System.setOut(streams.err()); // the user's steps may print
            }
            try {
                return runSeeds(plan, session, cucumber, precheck, scenarios);
            } finally {
                System.setOut(stdout);
                report.deleteOutcomes();
            }
        }
    }

    /** Runs the scenarios once for each seed, until a run does not pass. The report is that of the last run. */
    private static int runSeeds(
            TestPlan plan, CliSession session, CucumberLauncher cucumber, FeaturePrecheck precheck, int scenarios)
            throws IOException, InterruptedException {
        var report = new ReportFolder(plan.output().report());
        var err = session.streams().err();
        var warnings = new ArrayList<>(precheck.warnings());
        int runs = plan.seeds().count();
        for (int run = 1; ; run++) {
            long seed = plan.seeds().first() + run - 1;
            err.println("Seed " + seed + (runs > 1 ? " (run %d of %d)".formatted(run, runs) : ""));
            var settings =
                    new RunSettings(plan.spec(), sites(plan), report.evidence(), session, plan.strictness(), seed);
            settings.install();
            var progress = new ProgressPrinter(err, new FeatureLocations(session.folder()), scenarios);
            if (!execute(cucumber, progress, report, err)) {
                return ExitCodes.INTERRUPTED;
            }
            var tested = settings.tested().isEmpty() ? "no lab" : String.join("; ", settings.tested());
            var summary = new RunSummary(progress.results(), tested, plan, seed, warnings);
            if (run == runs || summary.exitCode() != ExitCodes.OK) {
                return summarize(summary, progress.failures(), session.streams());
            }
            progress.results().stream()
                    .flatMap(it -> it.warnings().stream())
                    .forEach(it -> warnings.add("seed %d: %s".formatted(seed, it)));
            report.prepare(precheck.scripts());
        }
    }

    private static int summarize(RunSummary summary, List<FailurePanel> failures, StdStreams streams)
            throws IOException {
        var plan = summary.plan();
        var tested = summary.tested();
        var report = new ReportFolder(plan.output().report());
        JunitReportEditor.edit(report.path().resolve(ReportFolder.JUNIT), summary);
        if (plan.output().html()) {
            streams.err().println("Rendering the report.");
            report.renderHtml(tested);
            report.addFailures(failures, summary.seed());
        }
        streams.out().println(plan.output().json() ? summary.json() : summary.text());
        return summary.exitCode();
    }

    /** Fails once if the engine is missing, instead of in every scenario. */
    private static void prepareProgram(TestPlan plan, CliSession session) throws InterruptedException {
        if (plan.runningLab().isEmpty()) {
            var unused = new LabFolder(session.folder().resolve(LabFolder.NAME));
            LiveLab.on(plan.spec(), unused).prepare(session.streams().err()::println);
        }
    }

    private static IntFunction<LabSite> sites(TestPlan plan) {
        return plan.runningLab().isPresent()
                ? new RunningSite(plan.runningLab().get())::withNodes
                : count -> new TemporarySite(plan.spec().withNodes(count), plan.relay());
    }

    /** Returns false after Ctrl-C. */
    private static boolean execute(
            CucumberLauncher cucumber, ProgressPrinter progress, ReportFolder report, PrintStream err)
            throws InterruptedException {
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
