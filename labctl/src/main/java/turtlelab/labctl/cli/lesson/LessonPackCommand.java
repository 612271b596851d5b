package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.LessonCommands;
import turtlelab.classroom.lesson.format.LessonPack;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl lesson pack}. */
@Command(
        name = "pack",
        header = "Put lessons and incidents into one file, which others can start.",
        description = "A pack is a ZIP with a list of digests. A lesson with a mistake is refused.",
        footer = {"%nExample:", "  labctl lesson pack course.zip 01-my-lesson 02-another"})
final class LessonPackCommand extends BaseLessonCommand {
    @Parameters(index = "0", paramLabel = "PACK", description = "The file to write: NAME.zip.")
    private String pack = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FOLDER",
            description = "Folders of lessons, or a folder of such folders.")
    private List<String> folders = List.of();

    @Override
    int execute() throws IOException {
        if (!pack.endsWith(".zip")) {
            throw OptionValues.invalid(pack + ": the first argument must be the pack, ending in .zip");
        }
        var here = session().folder();
        var catalog = new LessonCatalog(folders.stream()
                .flatMap(it -> LessonCatalog.at(here.resolve(it).normalize()).sources().stream())
                .toList());
        catalog.sources().forEach(LessonCommands::validate);
        Files.write(here.resolve(pack), LessonPack.of(catalog));
        printer().print("%s holds %s.".formatted(pack, String.join(", ", catalog.names())));
        var kind = catalog.lessons().sources().isEmpty() ? "incident" : "lesson";
        printer().print("Others begin with `labctl %s start %s`.".formatted(kind, pack));
        return ExitCodes.OK;
    }
}
