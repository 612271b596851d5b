package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.LessonTextLinter;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.lesson.run.LessonPrograms;
import turtlelab.classroom.lesson.run.LessonTester;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.drivers.exec.FileTree;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson test}. */
@Command(
        name = "test",
        header = "Test lessons: each step fails before its solution, and passes after it.",
        description = "Runs each lesson with its near misses and solutions,"
                + " resets it, and runs it with each step's wrong attempt and alternative."
                + " It warns of commands in the text that are invalid or get no Run button;"
                + " a built-in lesson fails for those."
                + " A lesson that cannot run here is skipped with the reason. It uses a temporary folder,"
                + " so your progress is kept; if a lab is running, use --seat. Exits with 7 when a lesson fails.",
        footer = {"%nExamples:", "  labctl lesson test", "  labctl lesson test quorum ./my-lesson --verbose --seat 9"})
final class LessonTestCommand extends BaseLessonCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "LESSON",
            description = "Names, folders or packs (default: all built-in ones).")
    private List<String> args = List.of();

    @Option(names = "--verbose", description = "Show everything that a participant would see.")
    private boolean verbose;

    /** A lesson, and the arguments that start it. */
    private record Candidate(RawLesson files, Lesson lesson, List<String> args, boolean isBuiltIn) {}

    @Override
    boolean choosesTarget() {
        return true;
    }

    @Override
    int execute() throws InterruptedException, IOException {
        if (chosenTarget().onMachines()) {
            throw OptionValues.invalid("lessons are tested on local processes: leave out --driver");
        }
        var named = args.isEmpty() ? finder().catalog(Optional.empty()).names() : args;
        int failed = 0;
        var candidates =
                named.stream().flatMap(this::candidates).filter(this::canRun).toList();
        for (var candidate : candidates) {
            failed += checkText(candidate) && passes(candidate) ? 0 : 1;
        }
        if (candidates.size() > 1) {
            printer().line("%d of %d lessons passed.".formatted(candidates.size() - failed, candidates.size()));
        }
        return failed == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private boolean canRun(Candidate candidate) {
        var obstacle = new LessonPrograms(context().programs(), candidate.lesson(), chosenTarget()).obstacle();
        obstacle.ifPresent(it -> printer().line(candidate.lesson().name() + " is skipped, since " + it));
        return obstacle.isEmpty();
    }

    private Stream<Candidate> candidates(String source) {
        var origin = finder().origin(source);
        var catalog = finder().catalog(origin);
        if (origin.isPresent()) {
            catalog.sources().forEach(LessonCommands::validate);
        }
        return origin.isEmpty()
                ? catalog.find(source).stream().map(it -> new Candidate(it, it.parse(), List.of(it.name()), true))
                : catalog.sources().stream()
                        .map(it -> new Candidate(
                                it, it.parse(), List.of(origin.get().toString(), it.folder()), false));
    }

    /** Prints the problems of the text, and returns whether to go on. A trainer may show a mistake on purpose. */
    private boolean checkText(Candidate candidate) {
        var name = candidate.lesson().name();
        var problems = LessonTextLinter.findProblems(candidate.files());
        if (candidate.isBuiltIn() && !problems.isEmpty()) {
            printer().line("FAILED " + name);
            problems.forEach(it -> printer().line("  " + it));
            return false;
        }
        problems.forEach(it -> context().showProgress("warning: %s, %s".formatted(name, it)));
        return true;
    }

    private boolean passes(Candidate candidate) throws IOException, InterruptedException {
        var context = context();
        var name = candidate.lesson().name();
        context.showProgress("Testing " + name);
        var folder = Files.createTempDirectory("lesson").toRealPath();
        Files.writeString(folder.resolve(LabFile.NAME), "nodes: 3\n");
        long began = context.time().nanos();
        var tester = new LessonTester(
                args -> context.runIn(folder, args, ""),
                verbose ? printer()::line : _ -> {},
                stage -> context.showProgress(name + ": " + stage));
        Optional<String> failure;
        try (var _ =
                CtrlCHandler.interruptsThisThread(() -> context.showProgress("labctl: interrupted. Cleaning up."))) {
            try {
                var start = new ArrayList<>(candidate.args());
                start.add("--engine=" + chosenTarget().choice());
                failure = tester.findDefect(candidate.lesson(), start);
            } finally {
                cleanUp(folder);
            }
        }
        long seconds = context.time().since(began).toSeconds();
        printer().line("%s %s (%d s)".formatted(failure.isEmpty() ? "ok    " : "FAILED", name, seconds));
        failure.ifPresent(it -> printer().line(it.indent(2).stripTrailing()));
        return failure.isEmpty();
    }

    private void cleanUp(Path folder) throws InterruptedException {
        boolean interrupted = Thread.interrupted();
        var stopped = context().runIn(folder, List.of("lesson", "stop"), "");
        var down = context().runIn(folder, List.of("down"), "");
        if (stopped.exit() == 0 && down.exit() == 0) {
            FileTree.remove(folder);
        } else {
            context().showProgress("Cleanup is incomplete: run `labctl down --lab %s`.".formatted(folder));
        }
        if (interrupted) {
            throw new InterruptedException();
        }
    }
}
