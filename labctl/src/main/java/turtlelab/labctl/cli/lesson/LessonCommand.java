package turtlelab.labctl.cli.lesson;

import java.util.Optional;
import picocli.CommandLine.Command;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson}. */
@Command(
        name = "lesson",
        header = "Learn on a real cluster: fifteen lessons that check what you did.",
        description = {
            "A lesson creates its own lab, tells you what to try, and checks the cluster and the labctl and etcdctl commands that you ran.",
            "Without a subcommand it shows the current step."
        },
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            LessonListCommand.class,
            LessonStartCommand.class,
            LessonShowCommand.class,
            LessonPredictCommand.class,
            LessonCheckCommand.class,
            LessonHintCommand.class,
            LessonSolveCommand.class,
            LessonNextCommand.class,
            LessonResetCommand.class,
            LessonStopCommand.class,
            LessonNewCommand.class,
            LessonTestCommand.class,
            LessonPackCommand.class,
        },
        footer = {
            "%nExamples:",
            "  labctl lesson start first-cluster",
            "  labctl lesson check",
            "  labctl lesson next"
        })
public final class LessonCommand extends LessonVerb {
    @Override
    int act() throws InterruptedException {
        var sitting = new Course(bench()).tutor().look();
        if (sitting.isPresent()) {
            board().show(sitting.get());
        } else {
            var finished = desk().finished();
            var next =
                    shelf(Optional.empty()).names().stream()
                            .filter(it -> !finished.contains(it))
                            .findFirst();
            board().say(
                            "No lesson runs here. "
                                    + next.map("Begin with `labctl lesson start %s`. "::formatted)
                                            .orElse("")
                                    + "`labctl lesson list` shows all.");
        }
        return ExitCodes.OK;
    }
}
