package turtlelab.features.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.Json;
import turtlelab.features.review.Assessment;
import turtlelab.features.review.FeatureWriter;
import turtlelab.features.review.ReviewLine;
import turtlelab.features.review.ReviewLog;
import turtlelab.features.review.ReviewPlan;
import turtlelab.features.review.ReviewPlanner;
import turtlelab.features.review.UsageText;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.scenario.TestPlan;

/** The course of {@code labctl test --program}: it runs a feature that learns, writes one that tests, and runs that. */
record ProgramReviewer(TestPlan plan, TestPlan.Program program, CliSession session) {
    private static final String LEARNING = "learning.feature";

    /** Returns the exit code. The report's folder must be prepared. */
    int run() throws IOException, InterruptedException {
        var writer = new FeatureWriter(program);
        try (var learning = new FeatureRun(plan.withFeature(write(LEARNING, writer.writeLearning()), false), session)) {
            learning.check();
            var outcome = learning.runOnce(plan.seeds().first());
            if (outcome.isEmpty()) {
                return ExitCodes.INTERRUPTED;
            }
            var usage = outcome.get().log().usage();
            var uses = usage.map(ReviewLog.Usage::uses);
            var sentences = UsageText.describe(uses.orElse(List.of()));
            sentences.forEach(it -> session.streams().err().println("  " + it));
            var planned = uses.map(ReviewPlanner::plan).orElse(new ReviewPlan(List.of(), List.of()));
            if (!planned.trials().isEmpty()) {
                return test(
                        write(ReportFolder.FEATURE, writer.writeReview(usage.orElseThrow(), planned)),
                        planned,
                        sentences);
            }
            var untested = new ArrayList<>(planned.untested());
            if (uses.isPresent()) {
                untested.addFirst(describeIdleness());
            }
            var review = Review.ofProgram(outcome.get().results(), outcome.get().log(), untested);
            return learning.publish(
                    outcome.get().summarize(plan, List.of(), review, sentences),
                    outcome.get().failures());
        }
    }

    private ReviewLine describeIdleness() {
        var observed = "it has no v3 watch, keeps no key alive, and repeated no request within %d s"
                .formatted(program.settlingTime().toSeconds());
        var advice =
                "Let the command give it work, or use a longer --settle. It must use the URLs in ETCDCTL_ENDPOINTS.";
        return new ReviewLine("It recovers from any outage", "", Assessment.notTested(observed, advice));
    }

    private int test(Path feature, ReviewPlan planned, List<String> uses) throws IOException, InterruptedException {
        try (var run = new FeatureRun(plan.withFeature(feature, true), session)) {
            run.check();
            if (plan.output().dryRun()) {
                new ReportFolder(plan.output().report()).prepare(run.inputs());
                var json = Map.of(
                        "selected",
                        run.countScenarios(),
                        "warnings",
                        List.of(),
                        "uses",
                        uses,
                        "feature",
                        feature.toString());
                var text = run.describeCheck() + "\nFeature: " + feature;
                session.streams().out().println(plan.output().json() ? Json.write(json) : text);
                return ExitCodes.OK;
            }
            return run.runSeeds((outcome, warnings) -> outcome.summarize(
                    plan, warnings, Review.ofProgram(outcome.results(), outcome.log(), planned.untested()), uses));
        }
    }

    private Path write(String name, String feature) throws IOException {
        return Files.writeString(plan.output().report().resolve(name), feature);
    }
}
