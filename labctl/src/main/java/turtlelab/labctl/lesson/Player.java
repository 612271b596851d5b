package turtlelab.labctl.lesson;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.Line;
import turtlelab.classroom.lesson.check.Names;
import turtlelab.classroom.lesson.check.Scene;
import turtlelab.classroom.lesson.check.Story;
import turtlelab.classroom.lesson.progress.Progress;
import turtlelab.drivers.exec.Command;
import turtlelab.join.base.Deadline;

/**
 * A runner for the lines of a solution or a start state, as a learner would type them.
 */
record Player(Workbench bench, Tutor tutor, Lesson lesson, Consumer<String> shown) {
    /** Enough for a very busy machine; a wait ends as soon as it can. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    static final Duration PAUSE = Duration.ofMillis(300);

    /**
 * A client request may run into an election.
 */
    private static final int TRIES = 3;

    /**
 * Runs one line; returns how it deviated from the expectation, if it did.
 */
    Optional<String> play(Line line, Progress progress) throws InterruptedException {
        return switch (line) {
            case Line.Run run -> run(run, progress);
            case Line.Until(var state) -> {
                shown.accept("(waiting for %s)".formatted(state));
                yield await(progress, it -> it.endsWith(state))
                        .map(_ -> Optional.<String>empty())
                        .orElse(Optional.of("this condition was not met within a minute: " + state));
            }
        };
    }

    private Optional<String> run(Line.Run run, Progress progress) throws InterruptedException {
        var all = String.join(" ", run.words()) + run.input();
        var names =
                all.contains("{")
                        ? await(progress, it -> it.names().know(all)).map(Story::names)
                        : Optional.of(new Names(Scene.NOTHING, Map.of()));
        if (names.isEmpty()) {
            return Optional.of("a placeholder has no value: labctl " + all);
        }
        var words = run.words().stream().map(names.get()::in).toList();
        var input = names.get().in(run.input());
        var typed = typed(words, input);
        shown.accept("$ " + typed);
        var ran = bench.run(words, input);
        for (int i = 1; i < TRIES && ran.exit() != 0 && isRepeatable(run); i++) {
            bench.time().pause(PAUSE);
            ran = bench.run(words, input);
        }
        ran.said().lines().forEach(shown);
        return (ran.exit() != 0) == run.fails()
                ? Optional.empty()
                : Optional.of(
                        "`%s` should %s, but exited with %d: %s"
                                .formatted(
                                        typed,
                                        run.fails() ? "fail" : "succeed",
                                        ran.exit(),
                                        ran.said().strip()));
    }

    private static boolean isRepeatable(Line.Run run) {
        return !run.fails() && run.verb().equals("ctl");
    }

    private static String typed(List<String> words, String input) {
        var command = "labctl " + Command.of(words).shown();
        return input.isEmpty()
                ? command
                : "printf '%s' | %s".formatted(input.replace("\n", "\\n"), command);
    }

    private Optional<Story> await(Progress progress, Predicate<Story> wanted)
            throws InterruptedException {
        var deadline = Deadline.in(LIMIT, bench.time());
        var story = tutor.story(lesson, progress);
        while (!wanted.test(story) && !deadline.isOver()) {
            bench.time().pause(PAUSE);
            story = tutor.story(lesson, progress);
        }
        return Optional.of(story).filter(wanted);
    }
}
