package turtlelab.labctl.cli.lesson;

import java.util.Optional;
import picocli.CommandLine.Command;
import turtlelab.classroom.lesson.run.LessonController;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson}. */
@Command(
        name = "lesson",
        header = "Learn Raft and etcd in lessons that check what you did.",
        description = {
            "A lesson creates its own lab, tells you what to try,"
                    + " and checks the cluster's state and the requests that it served. Any client works.",
            "Without a subcommand it shows the current step."
        },
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            LessonListCommand.class,
            LessonStartCommand.class,
            LessonShowCommand.class,
            LessonPredictCommand.class,
            LessonRunCommand.class,
            LessonAnswerCommand.class,
            LessonCheckCommand.class,
            LessonHintCommand.class,
            LessonSolveCommand.class,
            LessonNextCommand.class,
            LessonUndoCommand.class,
            LessonRetryCommand.class,
            LessonResetCommand.class,
            LessonStopCommand.class,
            LessonNewCommand.class,
            LessonTestCommand.class,
            LessonPackCommand.class,
        },
        footer = {"%nExamples:", "  labctl lesson start first-cluster", "  labctl lesson check", "  labctl lesson next"
        })
public final class LessonCommand extends BaseLessonCommand {
    @Override
    int execute() throws InterruptedException {
        var state = new LessonController(context()).checker().check();
        if (state.isPresent()) {
            printer().show(state.get());
        } else {
            var finished = store().finished();
            var next = finder().catalog(Optional.empty()).names().stream()
                    .filter(it -> !finished.contains(it))
                    .findFirst();
            printer()
                    .print("No lesson runs here. "
                            + next.map("Begin with `labctl lesson start %s`. "::formatted)
                                    .orElse("")
                            + "`labctl lesson list` shows all.");
        }
        return ExitCodes.OK;
    }
}
