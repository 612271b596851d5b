package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident}. */
@Command(
        name = "incident",
        header = "Be on call: find and repair the hidden cause of a cluster's trouble.",
        description = "Without a subcommand it shows the pager's message, the clock and the points so far."
                + " Use the ordinary labctl commands; read-only ones cost no points.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            IncidentListCommand.class,
            IncidentStartCommand.class,
            IncidentStatusCommand.class,
            IncidentHintCommand.class,
            IncidentFinishCommand.class,
            IncidentSolveCommand.class,
            IncidentReportCommand.class,
            IncidentNewCommand.class,
            IncidentTestCommand.class
        },
        footer = {"%nExamples:", "  labctl incident start --random", "  labctl incident", "  labctl incident finish"})
public final class IncidentCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        new IncidentConsole(options, json).status();
        return ExitCodes.OK;
    }
}
