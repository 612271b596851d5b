package turtlelab.labctl.cli.incident;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.incident.run.IncidentEnvironment;
import turtlelab.classroom.incident.run.IncidentLauncher;
import turtlelab.classroom.incident.run.IncidentTester;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.labctl.cli.lesson.ExerciseFinder;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident test}. */
@Command(
        name = "test",
        header = "Test that incidents can be set up and solved.",
        description = "Each incident runs in a temporary lab. Its symptom must appear,"
                + " and `finish` must refuse before the solution and accept after it."
                + " The solution may make no more changes than the incident's `par` allows."
                + " Exits with 7 when one fails.",
        footer = {"%nExamples:", "  labctl incident test", "  labctl incident test amnesia ./my-incident"})
final class IncidentTestCommand implements Callable<Integer> {
    private static final String HEAP = "256m";

    @Mixin
    private final LabOptions options = new LabOptions();

    @Parameters(paramLabel = "NAME", description = "Names, folders or packs (default: all built-in ones).")
    private List<String> names = List.of();

    @Option(names = "--verbose", description = "Print the commands and their output, which reveals the solutions.")
    private boolean verbose;

    @Override
    public Integer call() throws InterruptedException {
        var finder = new ExerciseFinder(options.session(), true);
        var incidents = names.isEmpty()
                ? finder.catalog(Optional.empty()).sources()
                : names.stream()
                        .flatMap(it -> finder.select(it, Optional.empty()).stream())
                        .toList();
        options.engineChoice().binary().ifPresent(new ToolOffer(options.session())::requireEtcd);
        int failed = 0;
        try (var progress =
                        options.session().terminal().progress(options.session().streams());
                var _ = TemporaryLab.closedAtCtrlC(progress)) {
            for (var incident : incidents) {
                progress.note("Testing " + incident.name());
                failed += passes(incident) ? 0 : 1;
            }
        }
        return failed == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private boolean passes(RawLesson incident) throws InterruptedException {
        var transcript = new StringBuilder();
        var time = options.session().context().time();
        long began = time.nanos();
        Optional<String> failure;
        try (var temporary = TemporaryLab.open(options.requestedEngine().orElse(Engine.TURTLED), HEAP, 3)) {
            var lab = temporary
                    .live()
                    .withSpec(options.engineChoice().applyTo(temporary.live().spec()));
            lab.prepare(_ -> {}); // a missing engine is an error, and no reason to skip
            var launcher = new IncidentLauncher(
                    IncidentEnvironment.of(options.workspace(), lab),
                    new LessonTarget(options.engineChoice(), false),
                    new SecureRandom());
            var obstacle = launcher.obstacle(incident);
            if (obstacle.isPresent()) {
                options.session().streams().out().println("skip   " + obstacle.get());
                return true;
            }
            failure = new IncidentTester(lab, launcher, transcript).firstFailure(incident);
        }
        var out = options.session().streams().out();
        if (verbose || failure.isPresent()) {
            out.print(transcript);
        }
        out.printf(
                "%s %s (%d s)%s%n",
                failure.isEmpty() ? "ok    " : "FAILED",
                incident.name(),
                time.since(began).toSeconds(),
                failure.map(it -> ": " + it).orElse(""));
        return failure.isEmpty();
    }
}
