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
import turtlelab.classroom.incident.Catalogue;
import turtlelab.classroom.incident.Incident;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.action.SpareLab;

/** {@code labctl incident test}. */
@Command(
        name = "test",
        header = "Test that incidents can be set up and solved.",
        description =
                "Each runs in a temporary lab beside yours: its symptom must appear, `finish` must refuse, the solution must stay within par, and `finish` must accept. Exits with 7 when one fails.",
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
                names.isEmpty() ? Catalogue.all() : names.stream().map(Pager::named).toList();
        int failed = 0;
        try (var progress = options.session().terminal().progress(options.session().streams());
                var _ = SpareLab.closedAtCtrlC(progress)) {
            for (var incident : incidents) {
                progress.note("Testing " + incident.name());
                failed += passes(incident) ? 0 : 1;
            }
        }
        return failed == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private boolean passes(Incident incident) throws InterruptedException {
        var transcript = new ByteArrayOutputStream();
        var time = options.session().surroundings().time();
        long began = time.nanos();
        Optional<String> flaw;
        try (var spare = SpareLab.open(Engine.TURTLED, HEAP, 3)) {
            var verbs = AtTheLab.of(options, spare.live().folder(), AtTheLab.into(transcript));
            flaw = new Proof(spare.live(), verbs).flawOf(incident);
        }
        var out = options.session().streams().out();
        if (verbose || flaw.isPresent()) {
            out.print(transcript.toString(UTF_8));
        }
        out.printf(
                "%s %s (%d s)%s%n",
                flaw.isEmpty() ? "ok    " : "FAILED",
                incident.name(),
                time.since(began).toSeconds(),
                flaw.map(it -> ": " + it).orElse(""));
        return flaw.isEmpty();
    }
}
