package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson predict}. */
@Command(
        name = "predict",
        header = "Say what you expect, before you try it.",
        description = "The answer is shown when the step is done. Your guess is not scored.",
        footer = {"%nExample:", "  labctl lesson predict 2"})
final class LessonPredictCommand extends BaseLessonCommand {
    @Parameters(paramLabel = "N", description = "The number of your answer.")
    private int number;

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var updated = runner.checker().update(currentState(runner), new LessonEvent.Predicted(number));
        if (updated.progress().met()) {
            printer().completed(updated);
        } else {
            printer()
                    .print("You expect: %s. Now try it, then `labctl lesson check`."
                            .formatted(
                                    updated.prediction().orElseThrow().answers().get(number - 1)));
        }
        return ExitCodes.OK;
    }
}
