package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.teach.lesson.LessonController;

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
        var state = currentState(runner);
        var answers = state.prediction()
                .orElseThrow(() -> OptionValues.invalid("this step has no question: see `labctl lesson`"))
                .answers();
        if (number < 1 || number > answers.size()) {
            throw OptionValues.invalid("there is no answer %d: use 1 to %d".formatted(number, answers.size()));
        }
        var updated = runner.checker().update(state, it -> it.predicted(number));
        if (updated.progress().met()) {
            printer().completed(updated);
        } else {
            printer()
                    .print("You expect: %s. Now try it, then `labctl lesson check`."
                            .formatted(answers.get(number - 1)));
        }
        return ExitCodes.OK;
    }
}
