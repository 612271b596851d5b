package turtlelab.classroom.lesson.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.classroom.command.RefusedLineException;
import turtlelab.classroom.lesson.LabOperation;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonLine;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.lesson.check.LessonPlaceholders;
import turtlelab.classroom.lesson.check.ObservedLab;
import turtlelab.classroom.lesson.check.StepHistory;
import turtlelab.classroom.lesson.engine.StepVerdict;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.IoErrors;
import turtlelab.common.text.Printable;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A runner for a lesson's lines, which prints them as a participant would type them.
 *
 * @param isScript whether no participant paces the lines. A script waits for its placeholders, and
 *     repeats a client request that may have run into an election.
 */
public record LessonLineRunner(
        ExerciseEnvironment host, StepChecker checker, Lesson lesson, Consumer<String> output, boolean isScript) {
    /** Enough for a very busy machine; a wait ends as soon as it can. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final int MAX_ATTEMPTS = 3;
    private static final int MAX_SHOWN_INPUT = 500;

    /** Two of these outlast the 5 s for which a new cluster refuses membership changes. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

    /** Runs one line; returns how it deviated from the expectation, if it did. */
    public Optional<String> execute(LessonLine line, LessonProgress progress) throws InterruptedException {
        try {
            var problem = dispatch(line, progress);
            new BackgroundClients(checker.store()).drain(this::print);
            return problem;
        } catch (RefusedLineException e) {
            return failure(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return failure(IoErrors.describe(e));
        }
    }

    /**
     * Runs a variant of the step, and after a solution waits until the step is met. It continues after a failed line,
     * since the participant may have done that part.
     *
     * @return how the lines have deviated from the expectation
     */
    List<String> play(LessonStep.Variant variant, LessonProgress progress) throws InterruptedException {
        var problems = new ArrayList<String>();
        for (var line : lesson.step(progress.step()).lines(variant)) {
            execute(line, progress).ifPresent(problems::add);
        }
        if (variant.solves()) {
            var deadline = Deadline.in(problems.isEmpty() ? TIMEOUT : TIMEOUT.dividedBy(6), host.time());
            while (checker.check().filter(it -> !it.progress().met()).isPresent() && !deadline.isOver()) {
                host.time().pause(POLL_INTERVAL);
            }
        }
        return problems;
    }

    private Optional<String> failure(String message) {
        if (!isScript) {
            print(message);
        }
        return Optional.of(message);
    }

    ConfinedCommandRunner commands() {
        return new ConfinedCommandRunner(host, checker.programs(lesson), checker.store());
    }

    private Optional<String> dispatch(LessonLine line, LessonProgress progress)
            throws InterruptedException, IOException {
        switch (line) {
            case LessonLine.Run run -> {
                return run(expand(run, progress));
            }
            case LessonLine.Timed(var template) -> {
                var run = expand(template, progress);
                long began = host.time().nanos();
                var problem = run(run);
                print("real " + host.time().since(began).toMillis() + " ms");
                return problem;
            }
            case LessonLine.Background(var template) -> {
                var run = expand(template, progress);
                if (!isScript && host.folder().seat().isPresent()) {
                    new BackgroundClients(checker.store()).requireRoomInSeat();
                }
                var lab = host.existingLab();
                if (lab.isPresent()) {
                    new MoveRecorder(lab.get()).record(run.args(), run.input(), "");
                }
                print("$ " + typed(run) + " &");
                print("[%d] runs in the background; later commands show its output."
                        .formatted(commands().start(run.args(), run.input())));
            }
            case LessonLine.HttpGet(var template, var filter) -> {
                var url = names(template, progress).expand(template);
                print("$ curl -s " + url + (filter.isEmpty() ? "" : " | grep " + filter));
                commands().get(url).lines().filter(it -> it.contains(filter)).forEach(this::print);
            }
            case LessonLine.Answer(var template) -> {
                var text = names(template, progress).expand(template);
                print("$ labctl lesson answer " + ShellCommand.of(text).commandLine());
                checker.answer(lesson, text);
            }
            case LessonLine.Operation operation -> {
                return apply(operation);
            }
            case LessonLine.Until(var state) -> {
                print("(waiting for %s)".formatted(state));
                var history = await(progress, it -> it.endsWith(state));
                if (!history.endsWith(state)) {
                    return Optional.of("this condition was not met within a minute: %s. %s"
                            .formatted(state, history.describe(state)));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> apply(LessonLine.Operation operation) throws InterruptedException, IOException {
        var lab = host.existingLab().orElseThrow(() -> new RefusedLineException(StepVerdict.LAB_GONE.firstUnmet()));
        var operator = new LabOperator(lab);
        if (operation.kind() != LabOperation.REPLAY_ORDERS) {
            print("(%s %s)".formatted(operation.kind(), operation.subject()));
            return operator.apply(operation);
        }
        for (var command : operator.replayCommands(operation.subject())) {
            var problem = run(command);
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    private Optional<String> run(LessonLine.Run run) throws InterruptedException, IOException {
        print("$ " + typed(run));
        var args = new ArrayList<>(run.args());
        if (isScript && String.join(" ", args).startsWith("time deliver")) {
            args.add("--no-delay");
        }
        var result = commands().run(args, run.input());
        for (int i = 1; i < MAX_ATTEMPTS && result.exit() != 0 && isRepeatable(run); i++) {
            host.time().pause(RETRY_PAUSE);
            result = commands().run(run.args(), run.input());
        }
        result.output().lines().forEach(this::print);
        return (result.exit() != 0) == run.fails()
                ? Optional.empty()
                : Optional.of("`%s` should %s, but exited with %d: %s"
                        .formatted(
                                typed(run),
                                run.fails() ? "fail" : "succeed",
                                result.exit(),
                                result.output().strip()));
    }

    private void print(String line) {
        output.accept(Printable.line(line, " "));
    }

    private boolean isRepeatable(LessonLine.Run run) {
        return isScript && !run.fails() && run.command().matches("ctl|etcdctl|kubectl");
    }

    private static String typed(LessonLine.Run run) {
        var command = (ParsedCommand.CLIENTS.contains(run.command()) ? "" : "labctl ")
                + ShellCommand.of(run.args()).commandLine();
        if (run.input().length() > MAX_SHOWN_INPUT) {
            return "%s  # reads %d bytes".formatted(command, run.input().length());
        }
        return run.input().isEmpty()
                ? command
                : "printf '%s' | %s".formatted(run.input().replace("\n", "\\n"), command);
    }

    private LessonLine.Run expand(LessonLine.Run run, LessonProgress progress) throws InterruptedException {
        var names = names(String.join(" ", run.args()) + run.input(), progress);
        return new LessonLine.Run(
                run.args().stream().map(names::expand).toList(), run.fails(), names.expand(run.input()));
    }

    private LessonPlaceholders names(String text, LessonProgress progress) throws InterruptedException {
        var names = text.contains("{")
                ? await(progress, it -> it.placeholders().canExpand(text)).placeholders()
                : new LessonPlaceholders(ObservedLab.NOTHING, Map.of());
        if (!names.canExpand(text)) {
            throw new RefusedLineException(
                    "a placeholder has no value yet: run the commands before `%s`".formatted(names.expand(text)));
        }
        return names;
    }

    /** Returns the history once it is as wanted, or at the deadline. */
    public StepHistory await(LessonProgress progress, Predicate<StepHistory> wanted) throws InterruptedException {
        var deadline = Deadline.in(isScript ? TIMEOUT : RETRY_PAUSE, host.time());
        var timeline = checker.timeline(lesson, progress);
        while (!wanted.test(timeline) && !deadline.isOver()) {
            host.time().pause(POLL_INTERVAL);
            timeline = checker.timeline(lesson, progress);
        }
        return timeline;
    }
}
