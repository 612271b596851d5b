package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident solve}. */
@Command(
        name = "solve",
        header = "Watch labctl repair the incident; that costs all points.",
        description = "It runs the commands that repair the incident's own cause."
                + " First fix anything else that you have broken.",
        footer = {"%nExample:", "  labctl incident solve && labctl incident finish"})
final class IncidentSolveCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Override
    public Integer call() throws InterruptedException {
        var console = new IncidentConsole(options, false);

        var unresolved = console.session().solve(console::print);
        if (unresolved.isPresent()) {
            throw LabException.unhealthy(
                    unresolved.get() + " See `labctl status`, or run `labctl incident finish --give-up`.");
        }
        console.print("Repaired. `labctl incident finish` explains the cause.");
        return ExitCodes.OK;
    }
}
