package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson reset}. */
@Command(
        name = "reset",
        header = "Begin this lesson again, with a new lab.",
        footer = {"%nExample:", "  labctl lesson reset"})
final class LessonResetCommand extends LessonVerb {
    @Mixin private final Replacing replacing = new Replacing();

    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        if (desk().progress().isEmpty()) {
            throw Given.wrong("no lesson runs here: see `labctl lesson list`");
        }
        course.reset(replacing.isWanted);
        board().show(sitting(course));
        return ExitCodes.OK;
    }
}
