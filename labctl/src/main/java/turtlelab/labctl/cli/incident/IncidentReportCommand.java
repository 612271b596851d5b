package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.cli.open.LabOptions;

/** {@code labctl incident report}. */
@Command(
        name = "report",
        header = "Show the report of this lab's last incident again.",
        footer = {"%nExample:", "  labctl incident report --json >report.json"})
final class IncidentReportCommand implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var pager = new Pager(options, json);
        if (pager.dossier().isOpen()) {
            throw new LabFailure(
                    LabFailure.Kind.REFUSED,
                    "the incident is still open: run `labctl incident finish`, or add --give-up");
        }
        var none = "no incident has ended in this lab: `labctl incident start` begins one";
        pager.debrief(pager.dossier().last().orElseThrow(() -> Given.wrong(none)));
        return ExitCodes.OK;
    }
}
