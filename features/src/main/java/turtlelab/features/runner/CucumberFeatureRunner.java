package turtlelab.features.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import turtlelab.common.base.Json;
import turtlelab.common.base.StdStreams;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.CtrlCHandler;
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
            var precheck = new FeaturePrecheck(locations, plan.strict());
            int scenarios = precheck.check(cucumber);
            precheck.warnings().forEach(it -> streams.err().println(Printable.line(ScenarioHooks.WARNING + it)));
            if (plan.output().dryRun()) {
                var summary = plan.output().json()
                        ? Json.write(Map.of("selected", scenarios))
                        : "All steps are defined. Scenarios: " + scenarios;
                streams.out().println(summary);
                return ExitCodes.OK;
            }
            prepareProgram(plan, session);
            report.prepare();
            var settings = new RunSettings(plan.spec(), sites(plan), report.evidence(), session, plan.strict());
            settings.install();
            var progress = new ProgressPrinter(streams.err(), locations, scenarios);
            var stdout = System.out;
            if (plan.output().json()) {
                System.setOut(streams.err()); // the user's steps may print
            }
            try {
                return execute(cucumber, progress, report, streams.err())
                        ? summarize(plan, progress.results(), settings.tested(), streams)
                        : ExitCodes.INTERRUPTED;
            } finally {
                System.setOut(stdout);
                report.deleteOutcomes();
            }
        }
    }

    private static int summarize(TestPlan plan, List<ScenarioResult> results, Set<String> labs, StdStreams streams)
            throws IOException {
        var tested = labs.isEmpty() ? "no lab" : String.join("; ", labs);
        var report = new ReportFolder(plan.output().report());
        report.describeInJunit(tested);
        if (plan.output().html()) {
            streams.err().println("Rendering the report.");
            report.renderHtml(tested);
        }
        var summary = new RunSummary(results, tested, plan.output(), plan.strict());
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
