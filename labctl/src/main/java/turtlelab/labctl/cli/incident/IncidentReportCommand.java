package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident report}. */
@Command(
        name = "report",
        header = "Show the report of this lab's last incident again.",
        footer = {"%nExample:", "  labctl incident report --json >report.json"})
final class IncidentReportCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var console = new IncidentConsole(options, json);
        if (console.store().isOpen()) {
            throw LabException.refused("the incident is still open: run `labctl incident finish`, or add --give-up");
        }
        var none = "no incident has ended in this lab: `labctl incident start` begins one";
        console.printReport(console.store().last().orElseThrow(() -> OptionValues.invalid(none)));
        return ExitCodes.OK;
    }
}
