package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.lesson.LessonController;

/** {@code labctl lesson check}. */
@Command(
        name = "check",
        header = "Check whether the step is done, and show what is missing.",
        description = "Exits with 0 when it is done, else with 7.",
        footer = {"%nExamples:", "  labctl lesson check", "  labctl lesson check --all"})
final class LessonCheckCommand extends BaseLessonCommand {
    @Option(
            names = "--all",
            description = "Show everything that is missing, not only the first item.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var seen = currentState(runner);
        var state =
                runner.checker().update(seen, it -> it.met() ? it.checked().told() : it.checked());
        boolean met = state.progress().met();
        if (json) {
            printer().line(json(state));
        } else if (met) {
            printer().completed(state);
        } else {
            printer().print(LessonPrinter.position(state) + ". Not yet:");
            state.unmet().stream()
                    .limit(all ? Long.MAX_VALUE : 1)
                    .forEach(it -> printer().print("  ", it));
        }
        return met ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }
}
