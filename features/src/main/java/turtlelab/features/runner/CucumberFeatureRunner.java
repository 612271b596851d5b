package turtlelab.features.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.FeatureRunner;
import turtlelab.labctl.scenario.TestPlan;

/** A runner that checks features with a dry run, runs them, and writes the reports. */
public final class CucumberFeatureRunner implements FeatureRunner {

    @Override
    public void listSteps(TestPlan.Selection selection, boolean json, PrintStream out) throws IOException {
        var steps = OwnSteps.in(selection).afterTheLibrary();
        out.print(json ? Json.write(steps) + "\n" : StepCatalog.text(steps));
    }

    @Override
    public int run(TestPlan plan, CliSession session) throws IOException, InterruptedException {
        System.setProperty(TestTimeouts.FACTOR, String.valueOf(plan.timeoutFactor()));
        new ReportFolder(plan.output().report()).configureSerenity();
        if (plan.program().isPresent()) {
            return runWithReport(
                    plan,
                    session,
                    Set.of(),
                    new ProgramReviewer(plan, plan.program().get(), session)::run);
        }
        try (var run = new FeatureRun(plan, session)) {
            run.check();
            if (plan.output().dryRun()) {
                session.streams().out().println(run.describeCheck());
                return ExitCodes.OK;
            }
            return runWithReport(
                    plan,
                    session,
                    run.inputs(),
                    () -> run.runSeeds((outcome, warnings) -> outcome.summarize(
                            plan, warnings, Review.ofFeatures(outcome.results(), outcome.log()), List.of())));
        }
    }

    /** What runs scenarios, and returns the exit code. */
    private interface Execution {
        int run() throws IOException, InterruptedException;
    }

    private static int runWithReport(TestPlan plan, CliSession session, Set<Path> inputs, Execution execution)
            throws IOException, InterruptedException {
        prepareEngine(plan, session);
        SerenityAdapterLoader.loadAdapters();
        var report = new ReportFolder(plan.output().report());
        report.prepare(inputs);
        var stdout = System.out;
        if (plan.output().json()) {
            System.setOut(session.streams().err()); // the user's steps may print
        }
        try {
            return execution.run();
        } finally {
            System.setOut(stdout);
            report.deleteOutcomes();
        }
    }

    /** Fails once if the engine is missing, instead of in every scenario. */
    private static void prepareEngine(TestPlan plan, CliSession session) throws InterruptedException {
        if (plan.runningLab().isEmpty()) {
            var unused = new LabFolder(session.folder().resolve(LabFolder.NAME));
            LiveLab.on(plan.spec(), unused).prepare(session.streams().err()::println);
        }
    }
}
