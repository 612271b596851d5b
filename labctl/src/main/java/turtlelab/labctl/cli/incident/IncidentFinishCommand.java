package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.IncidentReport;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident finish}. */
@Command(
        name = "finish",
        header = "End the incident if it is repaired, and get the report.",
        description = "It is repaired when all members serve, the cause is gone and no acknowledged write is missing."
                + " Otherwise this exits with 7, and the clock keeps running. Trying costs no points.",
        footer = {"%nExamples:", "  labctl incident finish", "  labctl incident finish --give-up"})
final class IncidentFinishCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--give-up", description = "End the incident without a repair, and reveal the cause.")
    private boolean giveUp;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var console = new IncidentConsole(options, json);
        var incident = console.session();
        if (giveUp) {
            var summary = incident.giveUp();
            console.printReport(summary);
            return summary.outcome() == AttemptRecord.State.REPAIRED ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
        }
        var unmet = incident.finish();
        if (unmet.isEmpty()) {
            console.store().last().ifPresent(console::printReport);
            return ExitCodes.OK;
        }
        console.print(
                json
                        ? Json.pretty(
                                new IncidentReport(incident.report()).json().put("unmet", unmet.get()))
                        : unmet.get());
        return ExitCodes.CHECK_FAILED;
    }
}
