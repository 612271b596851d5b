package turtlelab.labctl.cli.lesson;

import java.util.Optional;
import turtlelab.classroom.event.Event;
import turtlelab.join.text.Printable;
import turtlelab.labctl.cli.open.Session;
import turtlelab.labctl.lesson.Desk;
import turtlelab.labctl.lesson.Sitting;

/**
 * A printer of lessons for the terminal. Each output ends with the command to type next.
 */
record Board(Session session) {
    private static final int WIDEST = 88;

    /**
 * Prints the step, with the hints requested so far.
 */
    void show(Sitting sitting) {
        var lesson = sitting.lesson();
        var progress = sitting.progress();
        if (progress.step() == 1) {
            say("%s (about %d minutes)".formatted(lesson.title(), lesson.minutes()));
            say("Goal: ", lesson.goal());
            line("");
        }
        line("== " + place(sitting) + " ==");
        line("");
        var parts = sitting.text().split("\n\\s*\n", 2);
        say(parts[0]);
        sitting.prediction().filter(_ -> !progress.met()).ifPresent(this::ask);
        if (parts.length > 1) {
            line("");
            say(parts[1]);
        }
        line("");
        sitting.hints().forEach(it -> say("Hint: ", it));
        if (progress.met()) {
            met(sitting);
        } else {
            say("Done? `labctl lesson check`. Stuck? `labctl lesson hint`.");
        }
    }

    static String place(Sitting sitting) {
        var progress = sitting.progress();
        return "%s, step %d of %d: %s"
                .formatted(
                        progress.lesson(),
                        progress.step(),
                        progress.steps(),
                        sitting.step().name());
    }

    private void ask(Event.Prediction prediction) {
        line("");
        say("Predict: ", prediction.ask());
        for (int i = 0; i < prediction.answers().size(); i++) {
            var own = prediction.chosen().equals(Optional.of(i + 1)) ? "  <- your guess" : "";
            say("  %d) ".formatted(i + 1), prediction.answers().get(i) + own);
        }
        if (prediction.chosen().isEmpty()) {
            say("Enter your guess with `labctl lesson predict N`; it is not scored.");
        }
    }

    /**
 * Prints the outcome of a completed step, and how to continue.
 */
    void met(Sitting sitting) {
        outcome(sitting);
        line("");
        say("Go on with `labctl lesson next`.");
    }

    /**
 * Prints only the outcome of a completed step.
 */
    void outcome(Sitting sitting) {
        say(
                place(sitting)
                        + (sitting.isRecorded()
                                ? ". Recorded: there is no etcd here."
                                : ". Done."));
        sitting.prediction().ifPresent(this::answer);
        if (sitting.progress().isFinished()) {
            line("");
            say("You have finished this lesson. " + sitting.names().in(sitting.lesson().why()));
        }
    }

    private void answer(Event.Prediction prediction) {
        var right = prediction.answers().get(prediction.right().orElseThrow() - 1);
        var guess =
                prediction
                        .chosen()
                        .map(it -> prediction.answers().get(it - 1))
                        .map(
                                it ->
                                        it.equals(right)
                                                ? ", as you expected"
                                                : " (you expected: " + it + ")")
                        .orElse("");
        line("");
        say(prediction.ask());
        say("Answer: ", "%s%s. %s".formatted(right, guess, prediction.because().orElse("")));
    }

    /**
 * Prints the teacher's messages, each sanitized to one line.
 */
    void notice(String text) {
        for (var message : text.split(Desk.BETWEEN_NOTICES, -1)) {
            say("Your teacher says: ", Printable.line(message, " "));
        }
        line("");
    }

    void say(String text) {
        paragraphs().of(text).forEach(this::line);
    }

    void say(String beginning, String text) {
        paragraphs().wrapped(beginning, text).forEach(this::line);
    }

    void line(String line) {
        session.streams().out().println(line);
    }

    private Paragraphs paragraphs() {
        return new Paragraphs(Math.min(WIDEST, session.terminal().width()));
    }
}
