package turtlelab.labctl.cli.lesson;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson undo}. */
@Command(
        name = "undo",
        header = "Take back your last move in a lesson in which time is paused.",
        description = "A move is one command or one click, such as a delivery or a kill. The lab is reset,"
                + " and your earlier moves are repeated on it.",
        footer = {"%nExamples:", "  labctl lesson undo", "  labctl lesson undo --list", "  labctl lesson undo --from 3"
        })
final class LessonUndoCommand extends BaseLessonCommand {
    @Option(names = "--from", paramLabel = "N", description = "Take back move N and all later ones.")
    private @Nullable Integer from;

    @Option(names = "--list", description = "Only list the moves with their numbers.")
    private boolean list;

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var session = stateWithLab(runner);
        if (list) {
            var moves = runner.checker().readMoves().listUndoable();
            moves.forEach(it -> printer().line(it.number() + ". " + it.text()));
            if (moves.isEmpty()) {
                printer().line("There is no move to undo.");
            }
            return ExitCodes.OK;
        }
        printer()
                .print("Undone: " + runner.undo(session, from == null ? OptionalInt.empty() : OptionalInt.of(from))
                        + ".");
        printer().line("");
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }
}
