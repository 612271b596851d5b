package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.teach.lesson.LessonController;
import turtlelab.labctl.teach.lesson.MoveUndoer;

/** {@code labctl lesson undo}. */
@Command(
        name = "undo",
        header = "Take back your last move in a lesson in which time is paused.",
        description = "A move is one command or one click, such as a delivery or a kill. The lab is created anew,"
                + " and your earlier moves are repeated on it.",
        footer = {"%nExample:", "  labctl lesson undo"})
final class LessonUndoCommand extends BaseLessonCommand {
    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        printer().print("Undone: " + new MoveUndoer(context()).undo(stateWithLab(runner)) + ".");
        printer().line("");
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }
}
