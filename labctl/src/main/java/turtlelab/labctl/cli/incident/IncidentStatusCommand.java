package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident status}. */
@Command(
        name = "status",
        header = "Show the pager's message, the clock and the points so far.",
        footer = {"%nExample:", "  labctl incident status --json"})
final class IncidentStatusCommand implements Callable<Integer> {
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
