package turtlelab.labctl.cli.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.incident.Incident;
import turtlelab.classroom.incident.IncidentCatalog;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.action.TemporaryLab;
import turtlelab.labctl.teach.incident.scenario.IncidentScenario;

/** {@code labctl incident test}. */
@Command(
        name = "test",
        header = "Test that incidents can be set up and solved.",
        description =
                "Each runs in a temporary lab beside yours: its symptom must appear, `finish` must"
                    + " refuse, the solution must stay within par, and `finish` must accept. Exits"
                    + " with 7 when one fails.",
        footer = {"%nExamples:", "  labctl incident test", "  labctl incident test amnesia"})
final class IncidentTestCommand implements Callable<Integer> {
    private static final String HEAP = "256m";

    @Mixin private final LabOptions options = new LabOptions();

    @Parameters(paramLabel = "NAME", description = "Incidents; all when none is named.")
    private List<String> names = List.of();

    @Option(names = "--verbose", description = "Print the commands and their output: spoilers.")
    private boolean verbose;

    @Override
    public Integer call() throws InterruptedException {
        var incidents =
                names.isEmpty()
                        ? IncidentCatalog.all()
                        : names.stream().map(IncidentConsole::named).toList();
        int failed = 0;
        try (var progress = options.session().terminal().progress(options.session().streams());
                var _ = TemporaryLab.closedAtCtrlC(progress)) {
            for (var incident : incidents) {
                progress.note("Testing " + incident.name());
                failed += passes(incident) ? 0 : 1;
            }
        }
        return failed == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private boolean passes(Incident incident) throws InterruptedException {
        var transcript = new ByteArrayOutputStream();
        var time = options.session().context().time();
        long began = time.nanos();
        Optional<String> failure;
        try (var temporary =
                TemporaryLab.open(options.requestedEngine().orElse(Engine.TURTLED), HEAP, 3)) {
            var obstacle = IncidentScenario.of(incident.name()).obstacle(temporary.live());
            if (obstacle.isPresent()) {
                options.session()
                        .streams()
                        .out()
                        .printf("skip   %s %s%n", incident.name(), obstacle.get());
                return true;
            }
            var labctl =
                    ScopedLabctl.of(
                            options, temporary.live().folder(), ScopedLabctl.into(transcript));
            failure = new IncidentSelfCheck(temporary.live(), labctl).firstFailure(incident);
        }
        var out = options.session().streams().out();
        if (verbose || failure.isPresent()) {
            out.print(transcript.toString(UTF_8));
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
