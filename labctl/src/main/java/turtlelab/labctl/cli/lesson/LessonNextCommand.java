package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson next}. */
@Command(
        name = "next",
        header = "Go on to the next step, or to the next lesson.",
        description = "If the step is not done, it shows what is missing and exits with 7."
                + " Run it again to skip the step. If the next lesson or step needs a new lab,"
                + " this deletes the current one.",
        footer = {"%nExample:", "  labctl lesson next"})
final class LessonNextCommand extends BaseLessonCommand {
    @Mixin
    private final ReplaceOption replace = new ReplaceOption();

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var state = currentState(runner);
        var progress = state.progress();
        if (!progress.mayBeLeft()) {
            printer()
                    .print(LessonPrinter.position(runner.checker().update(state, new LessonEvent.ResultShown()))
                            + ". Not yet:");
            printer().print("  ", state.unmet().getFirst());
            printer().print("To skip this step, run `labctl lesson next` again.");
            return ExitCodes.CHECK_FAILED;
        }
        if (progress.met() && !progress.here().told()) {
            printer().outcome(state);
            printer().line("");
        }
        if (progress.step() == progress.steps()) {
            return nextLesson(progress.lesson());
        }
        runner.next(state, replace.enabled);
        store().dropNotice();
        printer().show(currentState(runner));
        return ExitCodes.OK;
    }

    private int nextLesson(String name) throws InterruptedException {
        var origin = store().origin();
        var next = finder().catalog(origin).after(name);
        if (next.isPresent()) {
            var target = store().target();
            var obstacle = new LessonPrograms(context().programs(), next.get().parse(), target).obstacle();
            if (obstacle.isPresent()) {
                var skipped = "The next lesson is `labctl lesson start %s`, but %s."
                        .formatted(next.get().name(), obstacle.get());
                printer().print(skipped + " `labctl lesson list` shows the others.");
                return ExitCodes.OK;
            }
            return begin(next.get(), origin, target, replace.enabled, 1);
        }
        printer()
                .print("That was the last lesson. `labctl lesson list` shows what you have finished;"
                        + " `labctl lesson stop` takes the lab down.");
        return ExitCodes.OK;
    }
}
