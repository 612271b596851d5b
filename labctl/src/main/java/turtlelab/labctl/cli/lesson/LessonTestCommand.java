package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.drivers.exec.CtrlC;
import turtlelab.drivers.exec.Tree;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lesson.Proof;

/** {@code labctl lesson test}. */
@Command(
        name = "test",
        header = "Test lessons: each step fails before its solution, and passes after it.",
        description =
                "Runs each lesson to its end, resets it, and checks that its first step fails again. It uses a temporary folder, so your progress is kept; if a lab is running, use --seat. Exits with 7 when a lesson fails.",
        footer = {
            "%nExamples:",
            "  labctl lesson test",
            "  labctl lesson test quorum ./my-lesson --verbose --seat 9"
        })
final class LessonTestCommand extends LessonVerb {
    @Parameters(
            arity = "0..*",
            paramLabel = "LESSON",
            description = "Names, folders or packs; all of labctl's when none is named.")
    private List<String> words = List.of();

    @Option(names = "--verbose", description = "Show all that a learner would see.")
    private boolean verbose;

    /**
 * A lesson, and the arguments that start it.
 */
    private record Candidate(Lesson lesson, List<String> words) {}

    @Override
    int act() throws InterruptedException, IOException {
        var named = words.isEmpty() ? shelf(Optional.empty()).names() : words;
        int failed = 0;
        var candidates = named.stream().flatMap(this::candidates).toList();
        for (var candidate : candidates) {
            failed += passes(candidate) ? 0 : 1;
        }
        if (candidates.size() > 1) {
            board().line(
                            "%d of %d lessons passed."
                                    .formatted(candidates.size() - failed, candidates.size()));
        }
        return failed == 0 ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private Stream<Candidate> candidates(String word) {
        var origin = origin(word);
        var shelf = shelf(origin);
        return origin.isEmpty()
                ? shelf.find(word).stream().map(it -> new Candidate(it.read(), List.of(it.name())))
                : shelf.drafts().stream()
                        .map(
                                it ->
                                        new Candidate(
                                                it.read(),
                                                List.of(origin.get().toString(), it.folder())));
    }

    private boolean passes(Candidate candidate) throws IOException, InterruptedException {
        var bench = bench();
        var name = candidate.lesson().name();
        var folder = Files.createTempDirectory("lesson").toRealPath();
        Files.writeString(folder.resolve(LabFile.NAME), "nodes: 3\n");
        long began = bench.time().nanos();
        var proof =
                new Proof(
                        words -> bench.runIn(folder, words, ""),
                        verbose ? board()::line : _ -> {},
                        stage -> bench.tell(name + ": " + stage));
        Optional<String> flaw;
        try (var _ =
                CtrlC.interruptsThisThread(() -> bench.tell("labctl: interrupted. Cleaning up."))) {
            try {
                flaw = proof.flaw(candidate.lesson(), candidate.words());
            } finally {
                tidy(folder);
            }
        }
        long seconds = bench.time().since(began).toSeconds();
        board().line("%s %s (%d s)".formatted(flaw.isEmpty() ? "ok    " : "FAILED", name, seconds));
        flaw.ifPresent(it -> board().line(it.indent(2).stripTrailing()));
        return flaw.isEmpty();
    }

    private void tidy(Path folder) throws InterruptedException {
        boolean brokenOff = Thread.interrupted();
        var stopped = bench().runIn(folder, List.of("lesson", "stop"), "");
        var down = bench().runIn(folder, List.of("down"), "");
        if (stopped.exit() == 0 && down.exit() == 0) {
            Tree.remove(folder);
        } else {
            bench().tell("Cleanup is incomplete: run `labctl down --lab %s`.".formatted(folder));
        }
        if (brokenOff) {
            throw new InterruptedException();
        }
    }
}
