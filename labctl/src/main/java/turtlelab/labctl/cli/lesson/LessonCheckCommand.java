package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson check}. */
@Command(
        name = "check",
        header = "Check whether the step is done, and show what is missing.",
        description = "Exits with 0 when it is done, else with 7.",
        footer = {"%nExamples:", "  labctl lesson check", "  labctl lesson check --all"})
final class LessonCheckCommand extends BaseLessonCommand {
    @Option(names = "--all", description = "Show everything that is missing, not only the first item.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int execute() throws InterruptedException {
        var state = check(new LessonController(context()));
        boolean met = state.progress().met();
        if (json) {
            printer().line(json(state));
        } else {
            printer().feedback(state, all);
        }
        return met ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }
}
