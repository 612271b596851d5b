package turtlelab.labctl.lesson;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.StepHistory;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.ShellCommand;

/** A runner for the lines of a solution or a start state, as a learner would type them. */
record LessonLineRunner(
        LessonHost host, LessonChecker checker, Lesson lesson, Consumer<String> output) {
    /** Enough for a very busy machine; a wait ends as soon as it can. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** A client request may run into an election. */
    private static final int MAX_ATTEMPTS = 3;

    /** Runs one line; returns how it deviated from the expectation, if it did. */
    Optional<String> execute(LessonLine line, LessonProgress progress) throws InterruptedException {
        return switch (line) {
            case LessonLine.Run run -> run(run, progress);
            case LessonLine.Until(var state) -> {
                output.accept("(waiting for %s)".formatted(state));
                yield await(progress, it -> it.endsWith(state))
                        .map(_ -> Optional.<String>empty())
                        .orElse(
                                Optional.of(
                                        "this condition was not met within a minute: " + state));
            }
        };
    }

    private Optional<String> run(LessonLine.Run run, LessonProgress progress)
            throws InterruptedException {
        var all = String.join(" ", run.args()) + run.input();
        var names =
                all.contains("{")
                        ? await(progress, it -> it.placeholders().canExpand(all))
                                .map(StepHistory::placeholders)
                        : Optional.of(new LessonPlaceholders(ObservedLab.NOTHING, Map.of()));
        if (names.isEmpty()) {
            return Optional.of("a placeholder has no value: labctl " + all);
        }
        var args = run.args().stream().map(names.get()::expand).toList();
        var input = names.get().expand(run.input());
        var typed = typed(args, input);
        output.accept("$ " + typed);
        var result = host.run(args, input);
        for (int i = 1; i < MAX_ATTEMPTS && result.exit() != 0 && isRepeatable(run); i++) {
            host.time().pause(POLL_INTERVAL);
            result = host.run(args, input);
        }
        result.output().lines().forEach(output);
        return (result.exit() != 0) == run.fails()
                ? Optional.empty()
                : Optional.of(
                        "`%s` should %s, but exited with %d: %s"
                                .formatted(
                                        typed,
                                        run.fails() ? "fail" : "succeed",
                                        result.exit(),
                                        result.output().strip()));
    }

    private static boolean isRepeatable(LessonLine.Run run) {
        return !run.fails() && run.command().equals("ctl");
    }

    private static String typed(List<String> args, String input) {
        var command = "labctl " + ShellCommand.of(args).commandLine();
        return input.isEmpty()
                ? command
                : "printf '%s' | %s".formatted(input.replace("\n", "\\n"), command);
    }

    private Optional<StepHistory> await(LessonProgress progress, Predicate<StepHistory> wanted)
            throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT, host.time());
        var timeline = checker.timeline(lesson, progress);
        while (!wanted.test(timeline) && !deadline.isOver()) {
            host.time().pause(POLL_INTERVAL);
            timeline = checker.timeline(lesson, progress);
        }
        return Optional.of(timeline).filter(wanted);
    }
}
