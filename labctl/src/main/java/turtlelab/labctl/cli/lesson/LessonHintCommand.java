package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson hint}. */
@Command(
        name = "hint",
        header = "Give one more hint for this step.",
        footer = {"%nExample:", "  labctl lesson hint"})
final class LessonHintCommand extends LessonVerb {
    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        var seen = sitting(course);
        int all = seen.step().hints().size();
        var hints =
                course.tutor().note(seen, it -> it.here().hints() < all ? it.hinted() : it).hints();
        for (int i = 0; i < hints.size(); i++) {
            board().say("Hint %d of %d: ".formatted(i + 1, all), hints.get(i));
        }
        if (hints.size() == all) {
            board().say("There are no more hints. `labctl lesson solve` does the step for you.");
        }
        return ExitCodes.OK;
    }
}
