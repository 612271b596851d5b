package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.format.Pack;
import turtlelab.classroom.lesson.format.Shelf;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.Given;

/** {@code labctl lesson pack}. */
@Command(
        name = "pack",
        header = "Put lessons into one file, which others can start.",
        description = "A pack is a ZIP with a list of digests. A lesson with a mistake is refused.",
        footer = {"%nExample:", "  labctl lesson pack course.zip 01-my-lesson 02-another"})
final class LessonPackCommand extends LessonVerb {
    @Parameters(index = "0", paramLabel = "PACK", description = "The file to write: NAME.zip.")
    private String pack = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FOLDER",
            description = "Folders of lessons, or a folder of such folders.")
    private List<String> folders = List.of();

    @Override
    int act() throws IOException {
        if (!pack.endsWith(".zip")) {
            throw Given.wrong(pack + ": the first argument must be the pack, ending in .zip");
        }
        var here = session().folder();
        var shelf =
                new Shelf(
                        folders.stream()
                                .flatMap(
                                        it ->
                                                Shelf.at(here.resolve(it).normalize())
                                                        .drafts()
                                                        .stream())
                                .toList());
        Files.write(here.resolve(pack), Pack.of(shelf));
        board().say("%s holds %s.".formatted(pack, String.join(", ", shelf.names())));
        board().say("Others begin with `labctl lesson start %s`.".formatted(pack));
        return ExitCodes.OK;
    }
}
