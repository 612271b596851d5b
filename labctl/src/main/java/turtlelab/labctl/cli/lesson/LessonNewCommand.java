package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson new}. */
@Command(
        name = "new",
        header = "Create a small working lesson as a template for your own.",
        footer = {"%nExample:", "  labctl lesson new 01-my-lesson"})
final class LessonNewCommand extends BaseLessonCommand {
    @Parameters(
            paramLabel = "FOLDER",
            description = "The new folder; its name without the number is the lesson's name.")
    private String name = "";

    @Override
    int execute() throws IOException {
        printer().print(finder().createTemplate(name));
        return ExitCodes.OK;
    }
}
