package turtlelab.labctl.cli.incident;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.incident.Score;
import turtlelab.classroom.incident.Sheet;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;

/** {@code labctl incident hint}. */
@Command(
        name = "hint",
        header = "Take the next hint, for " + Score.OF_A_HINT + " points.",
        description = "There are three; the last gives the fix. Reading them again is free.",
        footer = {"%nExample:", "  labctl incident hint"})
final class IncidentHintCommand implements Callable<Integer> {
    @Mixin private final LabOptions options = new LabOptions();

    @Override
    public Integer call() {
        var pager = new Pager(options, false);
        var duty = pager.duty();
        var hints = duty.hint();
        int all = duty.account().shift().incident().hints().size();
        var sheet = new Sheet(pager.width());
        for (int i = 0; i < hints.size(); i++) {
            sheet.text("Hint %d of %d: ".formatted(i + 1, all), hints.get(i));
        }
        sheet.lines().forEach(pager::print);
        return ExitCodes.OK;
    }
}
