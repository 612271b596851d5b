package turtlelab.labctl.cli.lesson;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.open.Given;

/** {@code labctl lesson start}. */
@Command(
        name = "start",
        header = "Begin a lesson: create its lab, and show its first step.",
        description =
                "Its lab replaces the existing one. A lab with keys that no lesson created is left alone unless you pass --replace.",
        footer = {
            "%nExamples:",
            "  labctl lesson start first-cluster",
            "  labctl lesson start 9",
            "  labctl lesson start ./my-lesson",
            "  labctl lesson start course.zip my-lesson"
        })
final class LessonStartCommand extends LessonVerb {
    @Mixin private final Replacing replacing = new Replacing();

    @Parameters(
            index = "0",
            paramLabel = "LESSON",
            description = "A name or number of `labctl lesson list`, a folder, or a pack.")
    private String word = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Which lesson of the pack; else its first.")
    private @Nullable String name;

    @Override
    int act() throws InterruptedException {
        var origin = origin(word);
        var shelf = shelf(origin);
        if (origin.isEmpty() && name != null) {
            throw Given.wrong("'%s' is a lesson, not a pack: name one lesson".formatted(word));
        }
        var wanted = origin.isEmpty() ? word : name;
        var draft =
                wanted == null
                        ? shelf.drafts().getFirst()
                        : shelf.find(wanted).orElseThrow(() -> unknown(wanted, shelf));
        int exit = begin(draft, origin, replacing.isWanted);
        draft.read()
                .after()
                .filter(it -> !desk().finished().contains(it))
                .ifPresent(
                        it -> board().say("(This lesson builds on the lesson %s.)".formatted(it)));
        return exit;
    }
}
