package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson stop}. */
@Command(
        name = "stop",
        header = "End the lesson, and delete its lab with all keys.",
        description = "The list of finished lessons is kept in .lab-lessons. Safe to repeat.",
        footer = {"%nExample:", "  labctl lesson stop"})
final class LessonStopCommand extends BaseLessonCommand {
    @Override
    int execute() throws InterruptedException {
        new LessonController(context()).stop();
        store().dropNotice();
        printer().print("No lesson runs any more. `labctl lesson list` shows how far you have come.");
        return ExitCodes.OK;
    }
}
