package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson show}. */
@Command(
        name = "show",
        header = "Show the current step, with the hints that you have asked for.",
        footer = {"%nExamples:", "  labctl lesson show", "  labctl lesson show --json"})
final class LessonShowCommand extends LessonVerb {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int act() throws InterruptedException {
        var sitting = sitting(new Course(bench()));
        if (json) {
            board().line(json(sitting));
        } else {
            board().show(sitting);
        }
        return ExitCodes.OK;
    }
}
