package turtlelab.labctl.cli.lesson;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.engine.LessonEvent;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson solve}. */
@Command(
        name = "solve",
        header = "Do this step for you, and show each command.",
        description = "Exits with 7 if the step is still not done afterwards.",
        footer = {"%nExample:", "  labctl lesson solve"})
final class LessonSolveCommand extends BaseLessonCommand {
    @Option(names = "--strict", description = "Also fail if a command's exit status differs from the solution's.")
    private boolean strict;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "The step's lines to run: ${COMPLETION-CANDIDATES} (default: solve).")
    private LessonStep.Variant variant = LessonStep.Variant.SOLVE;

    @Override
    int execute() throws InterruptedException {
        var runner = new LessonController(context());
        var before = stateWithLab(runner);
        if (before.step().lines(variant).isEmpty()) {
            throw OptionValues.invalid("this step has no '%s': leave out --variant".formatted(variant));
        }
        if (before.isDeadEnd() && variant.solves()) {
            context().showProgress("This step is at a dead end, so it begins again.");
            runner.retry(before.progress(), before.progress().step(), false);
            before = stateWithLab(runner);
        }
        var failures = before.progress().met() ? List.<String>of() : runner.solve(before, variant, printer()::line);
        if (!variant.solves() && failures.isEmpty()) {
            return ExitCodes.OK;
        }
        var state = currentState(runner);
        boolean met = state.progress().met();
        if (met && (failures.isEmpty() || !strict)) {
            printer().line("");
            printer().completed(runner.checker().update(state, new LessonEvent.ResultShown()));
            return ExitCodes.OK;
        }
        Stream.concat(failures.stream(), state.unmet().stream()).forEach(context()::showProgress);
        context().showProgress("The lab is not as the solution expects: `labctl lesson retry` puts it right.");
        return ExitCodes.CHECK_FAILED;
    }
}
