package turtlelab.labctl.cli.lesson;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;
import turtlelab.labctl.lesson.Course;

/** {@code labctl lesson predict}. */
@Command(
        name = "predict",
        header = "Say what you expect, before you try it.",
        description = "The answer is shown when the step is done. Your guess is not scored or shared.",
        footer = {"%nExample:", "  labctl lesson predict 2"})
final class LessonPredictCommand extends LessonVerb {
    @Parameters(paramLabel = "N", description = "The number of your answer.")
    private int number;

    @Override
    int act() throws InterruptedException {
        var course = new Course(bench());
        var sitting = sitting(course);
        var answers =
                sitting.prediction()
                        .orElseThrow(
                                () -> Given.wrong("this step has no question: see `labctl lesson`"))
                        .answers();
        if (number < 1 || number > answers.size()) {
            throw Given.wrong(
                    "there is no answer %d: use 1 to %d".formatted(number, answers.size()));
        }
        var noted = course.tutor().note(sitting, it -> it.predicted(number));
        if (noted.progress().met()) {
            board().met(noted);
        } else {
            board().say(
                            "You expect: %s. Now try it, then `labctl lesson check`."
                                    .formatted(answers.get(number - 1)));
        }
        return ExitCodes.OK;
    }
}
