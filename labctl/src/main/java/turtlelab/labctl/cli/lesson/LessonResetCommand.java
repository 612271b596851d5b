package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson reset}. */
@Command(
        name = "reset",
        header = "Begin this lesson again, with a new lab.",
        description = "The current lab is deleted with its keys.",
        footer = {"%nExample:", "  labctl lesson reset"})
final class LessonResetCommand extends BaseLessonCommand {
    @Mixin
    private final ReplaceOption replace = new ReplaceOption();

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        if (store().progress().isEmpty()) {
            throw OptionValues.invalid("no lesson runs here: see `labctl lesson list`");
        }
        runner.reset(replace.enabled);
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }
}
