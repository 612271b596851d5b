package turtlelab.labctl.cli.incident;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.lesson.ExerciseFinder;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl incident new}. */
@Command(
        name = "new",
        header = "Create a small working incident as a template for your own.",
        footer = {"%nExample:", "  labctl incident new 01-my-incident"})
final class IncidentNewCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Parameters(
            paramLabel = "FOLDER",
            description = "The new folder; its name without the number is the incident's name.")
    private String name = "";

    @Override
    public Integer call() throws IOException {
        run.print(new ExerciseFinder(run.session(), true).createTemplate(name));
        return ExitCodes.OK;
    }
}
