package turtlelab.labctl.cli.lesson;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson answer}. */
@Command(
        name = "answer",
        header = "Answer this step's question about the cluster, and check the step.",
        description = "Exits with 0 when the step is done, else with 7.",
        footer = {"%nExample:", "  labctl lesson answer turtle2"})
final class LessonAnswerCommand extends BaseLessonCommand {
    private static final int MAX_LENGTH = 1000;

    @Parameters(arity = "1..*", paramLabel = "TEXT", description = "Your answer; case does not matter.")
    private List<String> words = List.of();

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var before = stateWithLab(runner);
        var text = String.join(" ", words);
        if (before.question().isEmpty()) {
            throw OptionValues.invalid("this step asks for no answer: see `labctl lesson`");
        }
        if (text.isBlank() || text.length() > MAX_LENGTH) {
            throw OptionValues.invalid("an answer has 1 to %d characters".formatted(MAX_LENGTH));
        }
        runner.answer(before, text);
        var state = check(runner);
        printer().feedback(state, false);
        return state.progress().met() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }
}
