package turtlelab.labctl.cli.lesson;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson solve}. */
@Command(
        name = "solve",
        header = "Do this step for you, and show each command.",
        description = "Exits with 7 if the step is still not done afterwards.",
        footer = {"%nExample:", "  labctl lesson solve"})
final class LessonSolveCommand extends LessonVerb {
    @Option(
            names = "--strict",
            description = "Also fail if a command's exit status differs from the solution's.")
    private boolean strict;

    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        var before = sitting(course);
        if (before.isLabMissing()) {
            throw Given.wrong(before.unmet().getFirst());
        }
        var troubles =
                before.progress().met() ? List.<String>of() : course.solve(before, board()::line);
        var sitting = sitting(course);
        boolean met = sitting.progress().met();
        if (met && (troubles.isEmpty() || !strict)) {
            board().line("");
            board().met(course.tutor().note(sitting, Progress::told));
            return ExitCodes.OK;
        }
        Stream.concat(troubles.stream(), sitting.unmet().stream()).forEach(bench()::tell);
        bench().tell(
                        "The lab is not as the solution expects: `labctl lesson reset` puts it"
                                + " right.");
        return ExitCodes.CHECK_FAILED;
    }
}
