package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson stop}. */
@Command(
        name = "stop",
        header = "End the lesson, and take its lab down.",
        description = "The list of finished lessons is kept in .lab-lessons. Safe to repeat.",
        footer = {"%nExample:", "  labctl lesson stop"})
final class LessonStopCommand extends LessonVerb {
    @Override
    int act() throws InterruptedException {
        new Course(bench()).stop();
        desk().dropNotice();
        board().say("No lesson runs any more. `labctl lesson list` shows how far you have come.");
        return ExitCodes.OK;
    }
}
