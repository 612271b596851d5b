package turtlelab.labctl.cli.lesson;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson run}. */
@Command(
        name = "run",
        header = "Run one of the commands in this step's text.",
        description = "Without a number it lists them, with those of the hints that you have asked for."
                + " Exits with 4 if the command fails.",
        footer = {"%nExamples:", "  labctl lesson run", "  labctl lesson run 2"})
final class LessonRunCommand extends BaseLessonCommand {
    @Parameters(arity = "0..1", paramLabel = "N", description = "The command's number, from 1.")
    private @Nullable Integer number;

    @Override
    boolean showsNotice() {
        return false;
    }

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var state = stateWithLab(runner);
        var commands = state.commands();
        if (number == null) {
            for (int i = 0; i < commands.size(); i++) {
                printer().line("%d  %s".formatted(i + 1, commands.get(i)));
            }
            return ExitCodes.OK;
        }
        if (number < 1 || number > commands.size()) {
            throw OptionValues.invalid("this step has no command %d: `labctl lesson run` lists them".formatted(number));
        }
        return runner.run(state, number, printer()::line) ? ExitCodes.OK : ExitCodes.UNAVAILABLE;
    }
}
