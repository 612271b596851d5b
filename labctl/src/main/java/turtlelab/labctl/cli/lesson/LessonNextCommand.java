package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson next}. */
@Command(
        name = "next",
        header = "Go on to the next step, or to the next lesson.",
        description =
                "If the step is not done, it shows what is missing and exits with 7. Run it again to skip the step.",
        footer = {"%nExample:", "  labctl lesson next"})
final class LessonNextCommand extends LessonVerb {
    @Mixin private final Replacing replacing = new Replacing();

    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        var sitting = sitting(course);
        var progress = sitting.progress();
        if (!progress.met() && !progress.here().told()) {
            board().say(Board.place(course.tutor().note(sitting, Progress::told)) + ". Not yet:");
            board().say("  ", sitting.unmet().getFirst());
            board().say("To skip this step, run `labctl lesson next` again.");
            return ExitCodes.CHECK_FAILED;
        }
        if (progress.met() && !progress.here().told()) {
            board().outcome(sitting);
            board().line("");
        }
        if (progress.step() == progress.steps()) {
            return nextLesson(progress.lesson());
        }
        course.next(sitting, replacing.isWanted);
        desk().dropNotice();
        board().show(sitting(course));
        return ExitCodes.OK;
    }

    private int nextLesson(String name) throws InterruptedException {
        var origin = desk().origin();
        var next = shelf(origin).after(name);
        if (next.isPresent()) {
            return begin(next.get(), origin, replacing.isWanted);
        }
        board().say(
                        "That was the last lesson. `labctl lesson list` shows what you have"
                                + " finished; `labctl lesson stop` takes the lab down.");
        return ExitCodes.OK;
    }
}
