package turtlelab.labctl.cli.lesson;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson retry}. */
@Command(
        name = "retry",
        header = "Begin this step again, or any other step of this lesson.",
        description = "It deletes the current lab with its keys, creates a new one,"
                + " and replays the solutions of the earlier steps.",
        footer = {"%nExamples:", "  labctl lesson retry", "  labctl lesson retry --step 2"})
final class LessonRetryCommand extends BaseLessonCommand {
    @Mixin
    private final ReplaceOption replace = new ReplaceOption();

    @Option(names = "--step", paramLabel = "N", description = "The step to begin (default: this one).")
    private @Nullable Integer step;

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var progress = store().progress()
                .orElseThrow(() -> OptionValues.invalid("no lesson runs here: see `labctl lesson list`"));
        runner.retry(progress, step == null ? progress.step() : step, replace.enabled);
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }
}
