package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson check}. */
@Command(
        name = "check",
        header = "Check whether the step is done, and show what is missing.",
        description = "Exits with 0 when it is done, else with 7.",
        footer = {"%nExamples:", "  labctl lesson check", "  labctl lesson check --all"})
final class LessonCheckCommand extends LessonVerb {
    @Option(names = "--all", description = "Show everything that is missing, not only the first item.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        var seen = sitting(course);
        var sitting =
                course.tutor().note(seen, it -> it.met() ? it.checked().told() : it.checked());
        boolean met = sitting.progress().met();
        if (json) {
            board().line(json(sitting));
        } else if (met) {
            board().met(sitting);
        } else {
            board().say(Board.place(sitting) + ". Not yet:");
            sitting.unmet().stream()
                    .limit(all ? Long.MAX_VALUE : 1)
                    .forEach(it -> board().say("  ", it));
        }
        return met ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }
}
