package turtlelab.labctl.cli.lesson;

import java.util.Optional;
import turtlelab.classroom.event.LabEvent;
import turtlelab.classroom.lesson.LessonMarkdown;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.run.CheckedStep;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.common.text.Printable;
import turtlelab.labctl.provider.CliSession;

/** A printer of lessons for the terminal. Each output ends with the command to type next. */
record LessonPrinter(CliSession session) {
    private static final int MAX_WIDTH = 88;

    /** Prints the step, with the hints requested so far. */
    void show(CheckedStep state) {
        var lesson = state.lesson();
        var progress = state.progress();
        if (progress.step() == 1) {
            print("%s (about %d minutes)".formatted(lesson.title(), lesson.minutes()));
            print("Goal: ", lesson.goal());
            line("");
        }
        line("== " + position(state) + " ==");
        line("");
        if (!progress.met() && state.result().isPresent()) {
            print(state.result().get());
            line("");
        }
        var parts = LessonMarkdown.splitAfterFirstBlock(state.text());
        print(parts.getFirst());
        if (!progress.met()) {
            state.prediction().ifPresent(this::printQuestion);
        }
        if (parts.size() > 1 && !parts.get(1).isBlank()) {
            line("");
            print(parts.get(1));
        }
        line("");
        if (!progress.met()) {
            state.question().ifPresent(this::printLiveQuestion);
        }
        state.hints().forEach(it -> print("Hint: ", it));
        if (progress.met()) {
            completed(state);
        } else {
            print("Done? `labctl lesson check`. Stuck? `labctl lesson hint`.");
        }
    }

    static String position(CheckedStep state) {
        var progress = state.progress();
        return "%s, step %d of %d: %s"
                .formatted(
                        progress.lesson(),
                        progress.step(),
                        progress.steps(),
                        state.step().name());
    }

    private void printQuestion(LabEvent.Prediction prediction) {
        line("");
        print("Predict: ", prediction.ask());
        for (int i = 0; i < prediction.answers().size(); i++) {
            var own = prediction.chosen().equals(Optional.of(i + 1)) ? "  <- your guess" : "";
            print("  %d) ".formatted(i + 1), prediction.answers().get(i) + own);
        }
        if (prediction.chosen().isEmpty()) {
            print("Enter your guess with `labctl lesson predict N`; it is not scored.");
        }
    }

    private void printLiveQuestion(LessonStep.LiveQuestion question) {
        print("Question: ", question.ask());
        if (!question.choices().isEmpty()) {
            print("One of: ", String.join(" | ", question.choices()));
        }
        print("Reply with `labctl lesson answer TEXT`.");
        line("");
    }

    /** Prints the result of a check: the outcome, or the first or all that is missing. */
    void feedback(CheckedStep state, boolean all) {
        if (state.progress().met()) {
            completed(state);
            return;
        }
        print(position(state) + ". Not yet:");
        state.unmet().stream().limit(all ? Long.MAX_VALUE : 1).forEach(it -> print("  ", it));
        if (state.progress().failedInARow() > 2 && !state.isDeadEnd() && !state.isLabMissing()) {
            print("Stuck? `labctl lesson hint` helps, and `labctl lesson retry` starts over.");
        }
    }

    /** Prints the outcome of a completed step, and how to continue. */
    void completed(CheckedStep state) {
        outcome(state);
        line("");
        print("Go on with `labctl lesson next`.");
    }

    /** Prints only the outcome of a completed step. */
    void outcome(CheckedStep state) {
        print(position(state) + (state.isRecorded() ? ". Recorded: it cannot run here." : ". Done."));
        state.result().ifPresent(this::print);
        state.prediction().ifPresent(this::printAnswer);
        if (state.progress().isFinished()) {
            line("");
            print("You have finished this lesson. "
                    + state.placeholders().expand(state.lesson().why()));
        }
    }

    private void printAnswer(LabEvent.Prediction prediction) {
        var right = prediction.answers().get(prediction.right().orElseThrow() - 1);
        var guess = prediction
                .chosen()
                .map(it -> prediction.answers().get(it - 1))
                .map(it -> it.equals(right) ? ", as you expected" : " (you expected: " + it + ")")
                .orElse("");
        line("");
        print(prediction.ask());
        print(
                "Answer: ",
                "%s%s. %s".formatted(right, guess, prediction.because().orElse("")));
    }

    /** Prints the trainer's messages, each sanitized to one line. */
    void notice(String text) {
        for (var message : text.split(ProgressStore.NOTICE_SEPARATOR, -1)) {
            print("Your trainer says: ", Printable.line(message, " "));
        }
        line("");
    }

    void print(String text) {
        paragraphs().of(text).forEach(this::line);
    }

    void print(String prefix, String text) {
        paragraphs().wrapped(prefix, text).forEach(this::line);
    }

    void line(String line) {
        session.streams().out().println(line);
    }

    private MarkdownWrapper paragraphs() {
        return new MarkdownWrapper(Math.min(MAX_WIDTH, session.terminal().width()));
    }
}
