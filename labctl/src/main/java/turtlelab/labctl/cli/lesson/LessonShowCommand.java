package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson show}. */
@Command(
        name = "show",
        header = "Show the current step, with the hints that you have asked for.",
        footer = {"%nExamples:", "  labctl lesson show", "  labctl lesson show --json"})
final class LessonShowCommand extends BaseLessonCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int execute() throws InterruptedException {
        var state = currentState(new LessonController(context()));
        if (json) {
            printer().line(json(state));
        } else {
            printer().show(state);
        }
        return ExitCodes.OK;
    }
}
