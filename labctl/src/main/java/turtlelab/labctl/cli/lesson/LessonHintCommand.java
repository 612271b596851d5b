package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson hint}. */
@Command(
        name = "hint",
        header = "Give one more hint for this step.",
        footer = {"%nExample:", "  labctl lesson hint"})
final class LessonHintCommand extends BaseLessonCommand {
    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var seen = currentState(runner);
        int all = seen.step().hints().size();
        var hints =
                runner.checker().update(seen, new LessonEvent.HintRequested()).hints();
        for (int i = 0; i < hints.size(); i++) {
            printer().print("Hint %d of %d: ".formatted(i + 1, all), hints.get(i));
        }
        if (hints.size() == all) {
            printer().print("There are no more hints. `labctl lesson solve` does the step for you.");
        }
        return ExitCodes.OK;
    }
}
