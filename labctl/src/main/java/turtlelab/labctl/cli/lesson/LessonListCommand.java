package turtlelab.labctl.cli.lesson;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.format.LessonCatalog;
import turtlelab.classroom.lesson.format.RawLesson;
import turtlelab.classroom.store.BuiltInAgendas;
import turtlelab.common.base.Json;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl lesson list}. */
@Command(
        name = "list",
        header = "List the lessons, and which of them you have finished.",
        footer = {"%nExamples:", "  labctl lesson list", "  labctl lesson list course.zip"})
final class LessonListCommand extends BaseLessonCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "PACK",
            description = "A pack or a folder of lessons (default: the built-in lessons).")
    private @Nullable Path pack;

    @Option(
            names = "--all",
            description = "Also list the electives, which are in no built-in agenda, with their titles.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** A lesson and the participant's progress in it. */
    record Row(
            String name,
            String title,
            String goal,
            int minutes,
            String after,
            String state,
            String track,
            List<String> needs) {}

    @Override
    int execute() {
        var catalog = finder().catalog(Optional.ofNullable(pack).map(session().folder()::resolve));
        var rows =
                catalog.sources().stream().map(RawLesson::parse).map(this::row).toList();
        if (json) {
            printer().line(Json.write(rows));
            return ExitCodes.OK;
        }
        if (pack != null) {
            printTable(catalog, catalog.inCourseOrder(), rows);
        } else {
            printCourse(catalog, rows);
        }
        context()
                .showProgress(
                        "Begin one with `labctl lesson start %sLESSON`.".formatted(pack == null ? "" : pack + " "));
        return ExitCodes.OK;
    }

    private void printCourse(LessonCatalog catalog, List<Row> rows) {
        for (var track : BuiltInAgendas.listTracks()) {
            printer().line(track.title());
            printTable(
                    catalog,
                    track.lessons().stream()
                            .flatMap(it -> catalog.find(it.name()).stream())
                            .toList(),
                    rows);
            printer().line("");
        }
        if (all) {
            printer().line("Electives");
            printTable(catalog, catalog.electives(), rows);
        } else {
            var names = catalog.electives().stream().map(RawLesson::name).toList();
            printer().print("Electives, which --all describes: " + String.join(", ", names) + ".");
        }
    }

    /** The rows are those of all lessons of the catalog, in the order of their numbers. */
    private void printTable(LessonCatalog catalog, List<RawLesson> lessons, List<Row> rows) {
        var table = new TerminalTable("NO", "LESSON", "MIN", "STATE", "TRACK", "TITLE").withOptional("MIN", "TRACK");
        for (var lesson : lessons) {
            int i = catalog.sources().indexOf(lesson);
            var row = rows.get(i);
            table.row("" + (i + 1), row.name(), "" + row.minutes(), row.state(), row.track(), row.title());
        }
        table.lines(session().terminal().width()).forEach(printer()::line);
    }

    private Row row(Lesson lesson) {
        var state = store().progress()
                .filter(it -> it.lesson().equals(lesson.name()) && !it.isFinished())
                .map(it -> "step %d/%d".formatted(it.step(), it.steps()))
                .orElse(store().finished().contains(lesson.name()) ? "finished" : "-");
        return new Row(
                lesson.name(),
                lesson.title(),
                lesson.goal(),
                lesson.minutes(),
                lesson.after().orElse(""),
                state,
                lesson.track(),
                lesson.needs().stream().map(String::valueOf).sorted().toList());
    }
}
