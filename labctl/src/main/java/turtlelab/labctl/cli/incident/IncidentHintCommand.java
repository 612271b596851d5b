package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.incident.IncidentScore;
import turtlelab.classroom.incident.WrappedText;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident hint}. */
@Command(
        name = "hint",
        header = "Show the next hint, which costs " + IncidentScore.HINT_COST + " points.",
        description = "The last hint gives the fix. Reading a hint again is free.",
        footer = {"%nExample:", "  labctl incident hint"})
final class IncidentHintCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Override
    public Integer call() {
        var console = new IncidentConsole(options, false);
        var session = console.session();
        var hints = session.hint();
        int all = session.report().shift().incident().hints().size();
        var text = new WrappedText(console.width());
        for (int i = 0; i < hints.size(); i++) {
            text.text("Hint %d of %d: ".formatted(i + 1, all), hints.get(i));
        }
        text.lines().forEach(console::print);
        return ExitCodes.OK;
    }
}
