package turtlelab.labctl.cli.lesson;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.labctl.cli.support.ExitCodes;
import turtlelab.labctl.cli.support.OptionValues;

/** {@code labctl lesson new}. */
@Command(
        name = "new",
        header = "Create a small working lesson as a template for your own.",
        footer = {"%nExample:", "  labctl lesson new 01-my-lesson"})
final class LessonNewCommand extends BaseLessonCommand {
    @Parameters(
            paramLabel = "FOLDER",
            description = "The new folder; its name without the number is the lesson's name.")
    private String name = "";

    @Override
    int execute() throws IOException {
        var folder = session().folder().resolve(name).normalize();
        if (!String.valueOf(folder.getFileName()).matches(RawLesson.FOLDER)) {
            throw OptionValues.invalid(
                    name + ": use lowercase letters, digits and dashes, as in 01-my-lesson");
        }
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw OptionValues.invalid(name + " already exists: choose another name");
        }
        Files.createDirectories(folder);
        for (var file : List.of(RawLesson.RULES, RawLesson.TEXT)) {
            try (var template = LessonNewCommand.class.getResourceAsStream(file)) {
                Files.copy(Objects.requireNonNull(template), folder.resolve(file));
            }
        }
        var path = name.contains("/") ? name : "./" + name;
        printer()
                .print(
                        ("Edit %1$s/lesson.yaml and %1$s/text.md. Then test it with `labctl lesson"
                             + " test %1$s`, and try it with `labctl lesson start %1$s`.")
                                .formatted(path));
        return ExitCodes.OK;
    }
}
