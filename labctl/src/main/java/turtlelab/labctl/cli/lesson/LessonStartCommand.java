package turtlelab.labctl.cli.lesson;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code labctl lesson start}. */
@Command(
        name = "start",
        header = "Begin a lesson: create its lab, and show its first step.",
        description = "The existing lab is deleted with its keys."
                + " A lab with keys that no lesson created is left alone unless you pass --replace.",
        footer = {
            "%nExamples:",
            "  labctl lesson start first-cluster",
            "  labctl lesson start 9",
            "  labctl lesson start earlier-term --step 3",
            "  labctl lesson start backup --engine etcd",
            "  labctl lesson start backup --driver vagrant --replace",
            "  labctl lesson start ./my-lesson",
            "  labctl lesson start course.zip my-lesson"
        })
final class LessonStartCommand extends BaseLessonCommand {
    @Mixin
    private final ReplaceOption replace = new ReplaceOption();

    @Option(
            names = "--step",
            paramLabel = "N",
            description = "Begin at this step, after replaying the earlier solutions.")
    private int step = 1;

    @Parameters(
            index = "0",
            paramLabel = "LESSON",
            description = "A name or number from `labctl lesson list`, a folder, or a pack.")
    private String source = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The lesson to start from the pack (default: its first).")
    private @Nullable String name;

    @Override
    boolean choosesTarget() {
        return true;
    }

    @Override
    int execute() throws InterruptedException {
        var origin = finder().origin(source);
        var rawLesson = finder().select(source, Optional.ofNullable(name)).getFirst();
        int exit = begin(rawLesson, origin, chosenTarget(), replace.enabled, step);
        rawLesson
                .parse()
                .after()
                .filter(it -> !store().finished().contains(it))
                .ifPresent(it -> printer().print("(This lesson builds on the lesson %s.)".formatted(it)));
        return exit;
    }
}
